package io.clusterapi.e2e.architecture;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.Frame;
import org.objectweb.asm.tree.analysis.SourceInterpreter;
import org.objectweb.asm.tree.analysis.SourceValue;

/**
 * Finds the calls in compiled code that search text for people. A call counts if its text comes
 * from a message, or if it looks for a phrase that the same code also writes.
 *
 * <p>A message is followed through variables, arguments, results, lambdas and the JDK's containers,
 * but not through fields.
 */
final class TextSearches {
  /** A search in a top-level class. The needle is empty if the code computes it. */
  record Search(String type, String method, String call, String needle) {
    @Override
    public String toString() {
      return "%s.%s: %s(%s)".formatted(type, method, call, needle);
    }
  }

  private record Site(String type, String method, String call, SourceValue text, SourceValue key) {}

  private record Parameter(String method, int index) {}

  /** The names of the accessors, fields and JSON members that hold text for people. */
  private static final Pattern MESSAGE =
      Pattern.compile("(?i).*(message|detail|remedy|sentence|warning)s?");

  private static final Set<String> SEARCHES =
      Set.of("contains", "endsWith", "indexOf", "lastIndexOf", "matches", "split", "startsWith");

  private static final Set<String> COMPARISONS = Set.of("equals", "equalsIgnoreCase");
  private static final Pattern REGEX_SYNTAX = Pattern.compile("\\\\p\\{\\w+}|\\\\.|\\(\\?\\w+\\)");
  private static final Pattern WORD = Pattern.compile("[A-Za-z]{2}");
  private static final Pattern PHRASE = Pattern.compile("[a-z]{2}:? [A-Za-z]| [a-z]{2}");
  private static final Pattern PARTICIPLE = Pattern.compile("[A-Z][a-z]+(ing|ed) ?");

  private final Map<Object, List<Object>> flows = new HashMap<>();
  private final Set<Object> messages = new HashSet<>();
  private final List<Site> sites = new ArrayList<>();
  private final Set<LdcInsnNode> literals = new HashSet<>();
  private final Set<String> written = new HashSet<>();

  /** The literal behind a compiled pattern, or behind the constant that holds one. */
  private final Map<Object, SourceValue> aliases = new HashMap<>();

  private TextSearches() {}

  static List<Search> find(Collection<ClassNode> classes) throws AnalyzerException {
    TextSearches searches = new TextSearches();
    for (ClassNode type : classes) {
      for (MethodNode method : type.methods) {
        searches.read(type, method);
      }
    }
    return searches.judge();
  }

  private List<Search> judge() {
    Deque<Object> open = new ArrayDeque<>(messages);
    while (!open.isEmpty()) {
      flows.getOrDefault(open.remove(), List.of()).stream()
          .filter(messages::add)
          .forEach(open::add);
    }
    sites.forEach(site -> findLiterals(site.key()).forEach(literals::remove));
    literals.forEach(literal -> written.add(literal.cst.toString()));
    List<Search> found = new ArrayList<>();
    for (Site site : sites) {
      boolean ofMessage = site.text().insns.stream().anyMatch(messages::contains);
      Set<String> needles = new TreeSet<>();
      findLiterals(site.key()).forEach(literal -> needles.add(literal.cst.toString()));
      boolean compares = COMPARISONS.contains(site.call());
      // One message inside another is a repetition, whatever their wording.
      boolean computed =
          site.key().insns.stream().anyMatch(key -> !isLiteral(key) && !messages.contains(key));
      if (ofMessage && computed && !compares) {
        found.add(new Search(site.type(), site.method(), site.call(), ""));
      }
      needles.stream()
          .filter(needle ->
              ofMessage ? hasWords(needle) : !compares && isOwnPhrase(needle, site.call()))
          .forEach(
              needle -> found.add(new Search(site.type(), site.method(), site.call(), needle)));
    }
    return found;
  }

  /** Line breaks, bullets and punctuation are layout, which any wording keeps. */
  private static boolean hasWords(String needle) {
    return WORD.matcher(REGEX_SYNTAX.matcher(needle).replaceAll("")).find();
  }

  private boolean isOwnPhrase(String needle, String call) {
    if (call.equals("startsWith") && PARTICIPLE.matcher(needle).matches()) {
      return written.stream().anyMatch(own -> own.startsWith(needle.strip() + " "));
    }
    return PHRASE.matcher(needle).find() && written.stream().anyMatch(own -> own.contains(needle));
  }

  private boolean isLiteral(AbstractInsnNode origin) {
    SourceValue alias = aliases.get(keyOf(origin));
    return alias == null
        ? origin instanceof LdcInsnNode || origin.getOpcode() == Opcodes.BIPUSH
        : alias.insns.stream().allMatch(this::isLiteral);
  }

  private List<LdcInsnNode> findLiterals(SourceValue value) {
    List<LdcInsnNode> found = new ArrayList<>();
    for (AbstractInsnNode origin : value.insns) {
      if (origin instanceof LdcInsnNode literal) {
        found.add(literal);
      } else if (aliases.containsKey(keyOf(origin))) {
        found.addAll(findLiterals(aliases.get(keyOf(origin))));
      }
    }
    return found;
  }

  private static Object keyOf(AbstractInsnNode step) {
    return step instanceof FieldInsnNode field ? field.owner + "." + field.name : step;
  }

  private void read(ClassNode type, MethodNode method) throws AnalyzerException {
    String self = type.name + "." + method.name + method.desc;
    Frame<SourceValue>[] frames = new Analyzer<>(new Origins(self)).analyze(type.name, method);
    for (int i = 0; i < frames.length; i++) {
      AbstractInsnNode step = method.instructions.get(i);
      Frame<SourceValue> frame = frames[i];
      if (frame == null) {
        continue;
      }
      if (step instanceof LdcInsnNode literal && literal.cst instanceof String) {
        literals.add(literal);
      } else if (step instanceof MethodInsnNode call) {
        int receiver = call.getOpcode() == Opcodes.INVOKESTATIC ? 0 : 1;
        List<SourceValue> values = top(frame, Type.getArgumentCount(call.desc) + receiver);
        readSearch(type, method, call, values);
        readCall(call, values);
      } else if (step instanceof InvokeDynamicInsnNode dynamic) {
        readDynamic(dynamic, top(frame, Type.getArgumentCount(dynamic.desc)));
      } else if (step instanceof FieldInsnNode field) {
        if (step.getOpcode() == Opcodes.PUTSTATIC && field.desc.endsWith("/Pattern;")) {
          aliases.put(keyOf(field), top(frame, 1).getFirst());
        } else if (step.getOpcode() == Opcodes.GETFIELD && isMessage(field.name, field.desc)) {
          messages.add(field);
        }
      } else if (step.getOpcode() == Opcodes.ARETURN) {
        // What a method returns of its arguments is linked at each call, which keeps callers apart.
        top(frame, 1).getFirst().insns.stream()
            .filter(origin -> messages.contains(origin) || method.name.startsWith("lambda$"))
            .forEach(origin -> link(origin, self));
      } else if (step.getOpcode() == Opcodes.CHECKCAST) {
        pass(top(frame, 1).getFirst(), step);
      } else if (step.getOpcode() == Opcodes.AALOAD) {
        pass(top(frame, 2).getFirst(), step);
      }
    }
  }

  private void readSearch(
      ClassNode type, MethodNode method, MethodInsnNode call, List<SourceValue> values) {
    String owner = type.name.replaceFirst("\\$.*", "").replace('/', '.');
    String name = method.name.replaceFirst("^lambda\\$(\\w+)\\$\\d+$", "$1");
    boolean ofString = call.owner.equals("java/lang/String");
    boolean ofPattern = call.owner.equals("java/util/regex/Pattern");
    boolean compares = ofString && COMPARISONS.contains(call.name);
    if (compares || (ofString && SEARCHES.contains(call.name))) {
      sites.add(new Site(owner, name, call.name, values.get(0), values.get(1)));
    }
    if (ofPattern && call.name.equals("compile")) {
      aliases.put(call, values.get(0));
    } else if (compares || (ofPattern && Set.of("matcher", "matches").contains(call.name))) {
      sites.add(new Site(owner, name, call.name, values.get(1), values.get(0)));
    }
  }

  private void readCall(MethodInsnNode call, List<SourceValue> values) {
    String result = Type.getReturnType(call.desc).getDescriptor();
    boolean ofJson = call.owner.startsWith("com/fasterxml/");
    if (isMessage(call.name, result) || (ofJson && values.size() == 2 && names(values.get(1)))) {
      messages.add(call);
    }
    if (!call.owner.startsWith("java/") && !ofJson) {
      String callee = call.owner + "." + call.name + call.desc;
      link(callee, call);
      for (int i = 0; i < values.size(); i++) {
        pass(values.get(i), new Parameter(callee, i));
        if (result.equals("Ljava/lang/String;")) {
          pass(values.get(i), call);
        }
      }
      return;
    }
    // An Optional, a stream or a builder stands for its content.
    for (SourceValue value : values) {
      if (Type.getReturnType(call.desc).getSort() >= Type.ARRAY) {
        pass(value, call);
      }
      for (AbstractInsnNode origin : value.insns) {
        if (origin instanceof InvokeDynamicInsnNode lambda && isLambda(lambda)) {
          pass(values.get(0), new Parameter(bodyOf(lambda), Type.getArgumentCount(lambda.desc)));
        }
      }
    }
  }

  private void readDynamic(InvokeDynamicInsnNode step, List<SourceValue> captured) {
    if (!isLambda(step)) {
      captured.forEach(part -> pass(part, step));
      if (step.name.equals("makeConcatWithConstants")) {
        written.add(step.bsmArgs[0].toString());
      }
      return;
    }
    Handle body = (Handle) step.bsmArgs[1];
    if (isMessage(body.getName(), Type.getReturnType(body.getDesc()).getDescriptor())) {
      messages.add(step);
    }
    link(bodyOf(step), step);
    for (int i = 0; i < captured.size(); i++) {
      pass(captured.get(i), new Parameter(bodyOf(step), i));
    }
  }

  private static boolean isLambda(InvokeDynamicInsnNode step) {
    return step.bsm.getName().equals("metafactory");
  }

  private static String bodyOf(InvokeDynamicInsnNode lambda) {
    Handle body = (Handle) lambda.bsmArgs[1];
    return body.getOwner() + "." + body.getName() + body.getDesc();
  }

  private static boolean isMessage(String name, String descriptor) {
    return descriptor.matches("Ljava/(lang/String|util/(List|Optional));")
        && MESSAGE.matcher(name).matches();
  }

  private static boolean names(SourceValue member) {
    return member.insns.stream()
        .anyMatch(origin ->
            origin instanceof LdcInsnNode name
                && MESSAGE.matcher(name.cst.toString()).matches()
                && !name.cst.toString().endsWith("details"));
  }

  private static List<SourceValue> top(Frame<SourceValue> frame, int count) {
    int size = frame.getStackSize();
    return IntStream.range(size - count, size).mapToObj(frame::getStack).toList();
  }

  private void pass(SourceValue value, Object target) {
    value.insns.forEach(origin -> link(origin, target));
  }

  private void link(Object source, Object target) {
    flows.computeIfAbsent(source, _ -> new ArrayList<>(1)).add(target);
  }

  /** Tells which instruction or parameter a value comes from, however often it was copied. */
  private final class Origins extends SourceInterpreter {
    private final String method;
    private int parameters;

    Origins(String method) {
      super(Opcodes.ASM9);
      this.method = method;
    }

    @Override
    public SourceValue newParameterValue(boolean ofInstance, int local, Type type) {
      AbstractInsnNode parameter = new VarInsnNode(Opcodes.ALOAD, local);
      link(new Parameter(method, parameters++), parameter);
      return new SourceValue(type.getSize(), parameter);
    }

    @Override
    public SourceValue copyOperation(AbstractInsnNode step, SourceValue value) {
      return value;
    }
  }
}
