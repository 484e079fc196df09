package io.clusterapi.topology.template;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The functions of templates by name. */
final class Functions {
  /** Functions that Helm has and patches have not, or whose result differs each time. */
  private static final Set<String> ELSEWHERE =
      Set.of(
          "toYaml",
          "fromYaml",
          "toToml",
          "include",
          "html",
          "js",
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

  @FunctionalInterface
  interface Body {
    Object apply(Arguments arguments);
  }

  private record Definition(int fewest, int most, Body body) {}

  private static final Map<String, Definition> ALL = new HashMap<>();

  static {
    LogicFunctions.define(Functions::define);
    TextFunctions.define(Functions::define);
    WordFunctions.define(Functions::define);
    NumberFunctions.define(Functions::define);
    ListFunctions.define(Functions::define);
    MapFunctions.define(Functions::define);
    EncodingFunctions.define(Functions::define);
  }

  @FunctionalInterface
  interface Definitions {
    /**
     * @param names several are the same function; {@code mustX} is one of X
     * @param most -1 for any number
     */
    void add(String names, int fewest, int most, Body body);
  }

  private Functions() {}

  private static void define(String names, int fewest, int most, Body body) {
    for (String name : names.split(" ")) {
      ALL.put(name, new Definition(fewest, most, body));
    }
  }

  /** The name, if there is such a function. */
  static String known(String name, int line) {
    if (ALL.containsKey(name) || name.equals("and") || name.equals("or")) {
      return name;
    }
    throw new TemplateFailure(
        line,
        ELSEWHERE.contains(name)
            ? "the function " + name + " is not available in patches"
            : "there is no function " + name);
  }

  static Object call(String name, List<Object> values, int line) {
    Arguments arguments = new Arguments(name, values, line);
    Definition definition = ALL.get(name);
    if (definition == null) {
      throw arguments.failure("wants at least 1 argument, found 0"); // and, or
    }
    int most = definition.most() < 0 ? Integer.MAX_VALUE : definition.most();
    if (values.size() < definition.fewest() || values.size() > most) {
      throw arguments.failure(
          "wants "
              + (definition.most() < 0 ? "at least " : "")
              + definition.fewest()
              + (definition.most() > definition.fewest() ? " to " + definition.most() : "")
              + " arguments, found "
              + values.size());
    }
    return definition.body().apply(arguments);
  }
}
