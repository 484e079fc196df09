package io.clusterapi.e2e.compatibility;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.e2e.documents.Manual;
import io.clusterapi.local.command.Capi;
import java.lang.reflect.Constructor;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Commands and flags, from picocli's model. Hidden ones and aliases count. */
final class CommandSurface {
  private static final Pattern SCRIPT_FLAG = Pattern.compile("(?m)^ +(--[a-z-]+)\\)");
  private static final Pattern STATED_NUMBER = Pattern.compile("Default:[^.]*? (\\d\\w*)");

  private CommandSurface() {}

  static ObjectNode read(CommandSpec clusterctl) throws ReflectiveOperationException {
    Constructor<?> launcher = Capi.class.getDeclaredConstructors()[0];
    launcher.setAccessible(true);
    ObjectNode capi =
        describe(new CommandLine(launcher.newInstance(Manual.ROOT, null)).getCommandSpec());
    SCRIPT_FLAG
        .matcher(Manual.text(Manual.ROOT.resolve("deploy/node-image/build")))
        .results()
        .forEach(flag -> capi.withObjectProperty("node-image").putObject(flag.group(1)));
    return capi.objectNode().setAll(Map.of("capi", capi, "clusterctl", describe(clusterctl)));
  }

  private static ObjectNode describe(CommandSpec spec) {
    ObjectNode command = JsonNodeFactory.instance.objectNode();
    for (ArgSpec argument : spec.args()) {
      List<String> names =
          argument instanceof OptionSpec option
              ? List.of(option.names())
              : List.of("argument " + ((PositionalParamSpec) argument).index().min());
      names.forEach(name -> command.set(name, describe(argument)));
      if (argument.required()
          && (argument.group() == null || argument.group().multiplicity().min() > 0)) {
        command.withArrayProperty("required").add(names.getFirst());
      }
    }
    spec.subcommands()
        .forEach((name, child) -> command.set(name, describe(child.getCommandSpec())));
    return command;
  }

  private static ObjectNode describe(ArgSpec spec) {
    ObjectNode argument = JsonNodeFactory.instance.objectNode();
    Object value = spec.defaultValue() == null ? spec.initialValue() : spec.defaultValue();
    String text = value instanceof Object[] array ? Arrays.toString(array) : String.valueOf(value);
    if (!Set.of("null", "", "false", "[]", "{}").contains(text)) {
      argument.put("default", text);
    } else {
      // The command computes this default. Only the numbers of its help count, not the wording.
      STATED_NUMBER
          .matcher(String.join(" ", spec.description()))
          .results()
          .forEach(number -> argument.withArrayProperty("statedDefault").add(number.group(1)));
    }
    if (spec.isOption() && spec.arity().min() > 0) {
      argument.put("takesValue", true);
    }
    if (spec.isMultiValue()) {
      argument.withArrayProperty("forms").add("repeated");
    }
    if (!spec.splitRegex().isEmpty()) {
      argument.withArrayProperty("forms").add("split at " + spec.splitRegex());
    }
    if (spec instanceof OptionSpec option && option.negatable()) {
      argument.withArrayProperty("forms").add("negated");
    }
    if (spec.typeInfo().isEnum()) {
      spec.typeInfo().getEnumConstantNames().forEach(argument.putArray("enum")::add);
    }
    return argument;
  }
}
