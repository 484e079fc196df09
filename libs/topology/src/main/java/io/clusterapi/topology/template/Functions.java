package io.clusterapi.topology.template;

import io.clusterapi.topology.limit.Budget;
import io.clusterapi.topology.limit.LimitExceeded;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The functions of templates by name. */
final class Functions {
  /** Functions that only Helm has, or whose result differs from call to call. */
  private static final Set<String> UNAVAILABLE =
      Set.of(
          "toYaml",
          "fromYaml",
          "toToml",
          "include",
          "call",
          "tpl",
          "lookup",
          "required",
          "now",
          "date",
          "env",
          "expandenv",
          "getHostByName",
          "randAlphaNum",
          "randAlpha",
          "randNumeric",
          "uuidv4",
          "genCA",
          "genSignedCert",
          "genPrivateKey",
          "htpasswd");

  /** Go's own functions, except {@code call}: no variable holds a function. */
  private static final List<String> OF_GO =
      List.of(
          "and eq ge gt html index js le len lt ne not or print printf println slice urlquery"
              .split(" "));

  @FunctionalInterface
  interface Body {
    Object apply(Arguments arguments);
  }

  /**
   * @param maxArguments -1 for any number
   * @param deep whether the function reads or copies the contents of its lists and maps
   */
  private record Definition(int minArguments, int maxArguments, boolean deep, Body body) {}

  /** Escaping, encoding and hashing take several times as long as copying. */
  private static final int DEEP_PASSES = 3;

  private static final Map<String, Definition> ALL = new HashMap<>();

  static {
    Definitions functions = new Definitions();
    LogicFunctions.define(functions);
    TextFunctions.define(functions);
    WordFunctions.define(functions);
    NumberFunctions.define(functions);
    ListFunctions.define(functions);
    MapFunctions.define(functions);
    EncodingFunctions.define(functions);
  }

  /**
   * Registers functions. {@code names} lists the names of one function, separated by spaces.
   *
   * <p>{@link Functions#call} counts work and memory in proportion to the arguments and the result.
   * A function whose cost grows faster must count the rest itself, before it does the work.
   */
  static final class Definitions {
    void add(String names, int minArguments, int maxArguments, Body body) {
      register(names, new Definition(minArguments, maxArguments, true, body));
    }

    /** Registers a function that passes the contents of lists and maps on without reading them. */
    void addShallow(String names, int minArguments, int maxArguments, Body body) {
      register(names, new Definition(minArguments, maxArguments, false, body));
    }

    private static void register(String names, Definition definition) {
      for (String name : names.split(" ")) {
        ALL.put(name, definition);
      }
    }
  }

  private Functions() {}

  static Set<String> names() {
    return Set.copyOf(ALL.keySet());
  }

  /** Returns the name, or fails if no function has it. */
  static String requireKnown(String name, int line, boolean plain) {
    if (plain && !OF_GO.contains(name)) {
      throw new TemplateFailure(
          line, "there is no function " + name + "; use one of " + String.join(", ", OF_GO));
    }
    if (ALL.containsKey(name) || name.equals("and") || name.equals("or")) {
      return name;
    }
    throw new TemplateFailure(
        line,
        UNAVAILABLE.contains(name)
            ? "the function " + name + " is not available in patches"
            : "there is no function " + name);
  }

  static Object call(String name, List<Object> values, int line, Budget budget) {
    Arguments arguments = new Arguments(name, values, line, budget);
    Definition definition = ALL.get(name);
    if (definition == null) {
      throw arguments.failure("expects at least 1 argument, found 0"); // and, or
    }
    requireArgumentCount(definition, arguments);
    if (definition.deep()) {
      budget.spend(DEEP_PASSES * arguments.totalSize());
    } else {
      long size = values.stream().mapToLong(Budget::shallowSize).sum();
      Budget.requireSize(size);
      budget.spend(size);
    }
    Object result = apply(definition.body(), arguments);
    budget.allocate(
        definition.deep() ? budget.measure(result) : Budget.NODE + Budget.shallowSize(result));
    return result;
  }

  /** A function depends only on its arguments, so only the user can resolve its failure. */
  private static Object apply(Body body, Arguments arguments) {
    try {
      return body.apply(arguments);
    } catch (TemplateFailure | LimitExceeded e) {
      throw e;
    } catch (RuntimeException e) {
      List<String> types = arguments.values().stream().map(Values::describe).toList();
      throw new TemplateFailure(
          arguments.line(),
          "%s cannot process its arguments (%s); check their values"
              .formatted(arguments.function(), String.join(", ", types)),
          e);
    }
  }

  private static void requireArgumentCount(Definition definition, Arguments arguments) {
    int min = definition.minArguments();
    int max = definition.maxArguments();
    if (arguments.size() < min || (max >= 0 && arguments.size() > max)) {
      String wanted = max < 0 ? "at least " + min : max > min ? min + " to " + max : "" + min;
      throw arguments.failure("expects " + wanted + " arguments, found " + arguments.size());
    }
  }
}
