package io.clusterapi.workload.coredns;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * One statement of a Corefile: a server, a plugin of a server, or an option of a plugin.
 *
 * @param words its name and arguments
 * @param block the directives between its braces; empty without braces
 */
record Directive(List<String> words, List<Directive> block) {
  Directive {
    words = List.copyOf(words);
    block = List.copyOf(block);
  }

  static Directive of(String... words) {
    return new Directive(List.of(words), List.of());
  }

  String name() {
    return words.getFirst();
  }

  List<String> arguments() {
    return words.subList(1, words.size());
  }

  Optional<Directive> find(String name) {
    return block.stream().filter(directive -> directive.name().equals(name)).findFirst();
  }

  Directive withBlock(List<Directive> next) {
    return new Directive(words, next);
  }

  Directive with(Directive last) {
    List<Directive> next = new ArrayList<>(block);
    next.add(last);
    return withBlock(next);
  }

  Directive without(Predicate<Directive> unwanted) {
    return withBlock(block.stream().filter(unwanted.negate()).toList());
  }
}
