package io.clusterapi.model;

import com.fasterxml.jackson.dataformat.yaml.util.StringQuotingChecker;
import java.util.Set;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.nodes.NodeId;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.resolver.Resolver;

/**
 * Quotes the strings that a reader would take for another type, such as the hash {@code 12345e7}.
 * Jackson recognizes only plain decimal numbers.
 */
final class YamlQuoting extends StringQuotingChecker.Default {
  private static final long serialVersionUID = 1L;

  /** Outside of double quotes, a reader turns this character into a line feed. */
  static final char NEXT_LINE = '\u0085';

  private static final Resolver RESOLVER = new Resolver();

  /** Kubernetes reads a timestamp as text. The emitter itself quotes an indicator such as *. */
  private static final Set<Tag> TEXT = Set.of(Tag.STR, Tag.TIMESTAMP, Tag.YAML);

  /** YAML 1.2 and Go read these as numbers, unlike the resolver. */
  private static final Pattern NEW_OCTAL = Pattern.compile("[+-]?0o[0-7_]+");

  @Override
  public boolean needToQuoteName(String name) {
    return super.needToQuoteName(name) || hasAnotherType(name) || name.indexOf(NEXT_LINE) >= 0;
  }

  @Override
  public boolean needToQuoteValue(String value) {
    return super.needToQuoteValue(value) || hasAnotherType(value);
  }

  private static boolean hasAnotherType(String text) {
    return !TEXT.contains(RESOLVER.resolve(NodeId.scalar, text, true))
        || (text.contains("0o") && NEW_OCTAL.matcher(text).matches());
  }
}
