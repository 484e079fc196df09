package io.clusterapi.e2e.waiting;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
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
 * Follows string literals and enum constants through compiled code: through arguments, results,
 * fields, lambdas and the JDK's containers. It does not tell two calls of one method apart, nor two
 * objects of one class.
 */
final class WordFlow {
  /** A literal or an enum constant, and the class that names it. */
  record Word(String text, String owner) {}

  /** A field, a parameter or a result. Members of JSON objects count as fields of their writer. */
  record Slot(String owner, String name, String descriptor, int index) {
    static final int FIELD = -2;
    static final int RESULT = -1;

    Slot at(int other) {
      return new Slot(owner, name, descriptor, other);
    }

    @Override
    public String toString() {
      String member = owner.substring(owner.lastIndexOf('/') + 1) + "." + name;
      return member + (index == FIELD ? "" : index == RESULT ? "()" : "#" + index);
    }
  }

  /** The text of a word that the code puts together at run time. */
  static final String COMPOSED = "+";

  static final String JSON = "json";

  private final Map<String, ClassNode> classes;

  /** Where each value may come from. The nodes are words, slots and instructions. */
  private final Map<Object, List<Object>> sources = new HashMap<>();

  WordFlow(Map<String, ClassNode> classes) throws AnalyzerException {
    this.classes = classes;
    for (ClassNode type : classes.values()) {
      for (MethodNode method : type.methods) {
        read(type, method);
      }
    }
  }

  /** The words that can reach a target without passing a barrier. */
  Set<Word> findWords(Predicate<Slot> target, Predicate<Slot> barrier) {
    Deque<Object> open = new ArrayDeque<>(sources.keySet());
    open.removeIf(node -> !(node instanceof Slot slot && target.test(slot)));
    Set<Object> seen = new HashSet<>(open);
    Set<Word> words = new HashSet<>();
    while (!open.isEmpty()) {
      Object node = open.remove();
      if (node instanceof Word word) {
        words.add(word);
      } else if (!(node instanceof Slot slot && barrier.test(slot))) {
        sources.getOrDefault(node, List.of()).stream().filter(seen::add).forEach(open::add);
      }
    }
    return words;
  }

  private void read(ClassNode type, MethodNode method) throws AnalyzerException {
    Slot self = new Slot(type.name, method.name, method.desc, Slot.RESULT);
    boolean isStatic = (method.access & Opcodes.ACC_STATIC) != 0;
    if (!isStatic && !method.name.equals("<init>")) {
      findDeclarations(self).skip(1).forEach(overridden -> delegate(overridden, self, 0));
    }
    Frame<SourceValue>[] frames = new Analyzer<>(new Origins(self)).analyze(type.name, method);
    for (int i = 0; i < frames.length; i++) {
      if (frames[i] != null) {
        read(self, method.instructions.get(i), frames[i]);
      }
    }
  }

  private void read(Slot method, AbstractInsnNode step, Frame<SourceValue> frame) {
    int opcode = step.getOpcode();
    if (step instanceof LdcInsnNode load && load.cst instanceof String text) {
      link(step, new Word(text, method.owner()));
    } else if (step instanceof FieldInsnNode field) {
      Slot slot = new Slot(field.owner, field.name, field.desc, Slot.FIELD);
      if (opcode == Opcodes.PUTFIELD || opcode == Opcodes.PUTSTATIC) {
        pass(slot, top(frame, 1).getFirst());
      } else {
        link(step, isEnumConstant(field) ? new Word(field.name, method.owner()) : slot);
      }
    } else if (step instanceof MethodInsnNode call) {
      int receiver = opcode == Opcodes.INVOKESTATIC ? 0 : 1;
      readCall(method, call, top(frame, Type.getArgumentCount(call.desc) + receiver));
    } else if (step instanceof InvokeDynamicInsnNode dynamic) {
      readDynamic(method, dynamic, top(frame, Type.getArgumentCount(dynamic.desc)));
    } else if (opcode == Opcodes.ARETURN) {
      pass(method, top(frame, 1).getFirst());
    } else if (opcode == Opcodes.CHECKCAST) {
      pass(step, top(frame, 1).getFirst());
    } else if (opcode == Opcodes.AALOAD) {
      pass(step, top(frame, 2).getFirst());
    } else if (opcode == Opcodes.AASTORE) {
      top(frame, 3).getFirst().insns.forEach(array -> pass(array, top(frame, 1).getFirst()));
    }
  }

  private void readCall(Slot method, MethodInsnNode call, List<SourceValue> values) {
    if (call.name.equals("put") && call.owner.endsWith("/ObjectNode")) {
      for (AbstractInsnNode key : values.get(1).insns) {
        if (key instanceof LdcInsnNode name) {
          pass(new Slot(method.owner(), name.cst.toString(), JSON, Slot.FIELD), values.get(2));
        }
      }
    } else if (call.owner.equals("java/lang/StringBuilder") || call.name.equals("formatted")) {
      link(call, new Word(COMPOSED, method.owner()));
    } else if (call.owner.startsWith("java/util/")) {
      readContainerCall(call, values);
    } else if (isEnum(call.owner) && Set.of("name", "toString").contains(call.name)) {
      pass(call, values.get(0));
    } else {
      Slot named = new Slot(call.owner, call.name, call.desc, Slot.RESULT);
      call(call, findDeclarations(named).findFirst().orElse(named), values);
    }
  }

  /** An Optional, a stream or a collection stands for its elements, and a map for its values. */
  private void readContainerCall(MethodInsnNode call, List<SourceValue> values) {
    boolean ofMap = call.owner.endsWith("Map");
    int keys = call.getOpcode() == Opcodes.INVOKESTATIC ? 0 : 1;
    for (int i = 0; i < values.size(); i++) {
      boolean isKey = ofMap && i % 2 == keys && values.size() > 1;
      boolean isReplaced = i == 0 && (call.name.equals("map") || call.name.equals("flatMap"));
      if (!isKey && !isReplaced) {
        pass(call, values.get(i));
      }
      for (AbstractInsnNode origin : values.get(i).insns) {
        if (origin instanceof InvokeDynamicInsnNode lambda) {
          findBody(lambda)
              .ifPresent(
                  body -> pass(body.at(Type.getArgumentCount(lambda.desc)), values.getFirst()));
        }
      }
    }
    if (call.name.equals("add") || call.name.equals("put")) {
      values.getFirst().insns.forEach(container -> link(container, call));
    }
  }

  /** A lambda stands for its result. */
  private void readDynamic(Slot method, InvokeDynamicInsnNode step, List<SourceValue> captured) {
    Optional<Slot> body = findBody(step);
    if (body.isEmpty()) {
      link(step, new Word(COMPOSED, method.owner()));
      return;
    }
    call(step, body.get(), captured);
    if (isEnum(body.get().owner()) && body.get().name().equals("name")) {
      link(step, body.get().at(0));
    }
    String type = Type.getReturnType(step.desc).getInternalName();
    findDeclarations(new Slot(type, step.name, step.bsmArgs[0].toString(), Slot.RESULT))
        .forEach(declared -> delegate(declared, body.get(), captured.size() - 1));
  }

  private static Optional<Slot> findBody(InvokeDynamicInsnNode step) {
    return step.bsm.getName().equals("metafactory") && step.bsmArgs[1] instanceof Handle body
        ? Optional.of(new Slot(body.getOwner(), body.getName(), body.getDesc(), Slot.RESULT))
        : Optional.empty();
  }

  private void call(AbstractInsnNode step, Slot callee, List<SourceValue> values) {
    link(step, callee);
    for (int i = 0; i < values.size(); i++) {
      pass(callee.at(i), values.get(i));
    }
  }

  private void delegate(Slot declared, Slot body, int shift) {
    link(declared, body);
    for (int i = 1; i <= Type.getArgumentCount(declared.descriptor()); i++) {
      link(body.at(i + shift), declared.at(i));
    }
  }

  /** The method in its class and in the supertypes, the nearest first. */
  private Stream<Slot> findDeclarations(Slot method) {
    return lineage(method.owner())
        .filter(type ->
            type.methods.stream()
                .anyMatch(
                    one -> one.name.equals(method.name()) && one.desc.equals(method.descriptor())))
        .map(type -> new Slot(type.name, method.name(), method.descriptor(), Slot.RESULT));
  }

  private Stream<ClassNode> lineage(String name) {
    ClassNode type = classes.get(name);
    return type == null
        ? Stream.empty()
        : Stream.concat(
            Stream.of(type),
            Stream.concat(Stream.of(type.superName), type.interfaces.stream())
                .flatMap(this::lineage));
  }

  private boolean isEnum(String name) {
    return name.equals("java/lang/Enum")
        || (classes.containsKey(name) && (classes.get(name).access & Opcodes.ACC_ENUM) != 0);
  }

  private boolean isEnumConstant(FieldInsnNode field) {
    return isEnum(field.owner) && field.desc.equals("L" + field.owner + ";");
  }

  private static List<SourceValue> top(Frame<SourceValue> frame, int count) {
    List<SourceValue> values = new ArrayList<>();
    for (int i = frame.getStackSize() - count; i < frame.getStackSize(); i++) {
      values.add(frame.getStack(i));
    }
    return values;
  }

  private void pass(Object target, SourceValue value) {
    value.insns.forEach(origin -> link(target, origin));
  }

  private void link(Object target, Object source) {
    sources.computeIfAbsent(target, _ -> new ArrayList<>(1)).add(source);
  }

  /** Tells which instruction made a value, however often the code has copied it. */
  private final class Origins extends SourceInterpreter {
    private final Slot method;
    private int parameters;

    Origins(Slot method) {
      super(Opcodes.ASM9);
      this.method = method;
    }

    @Override
    public SourceValue newParameterValue(boolean ofInstance, int local, Type type) {
      AbstractInsnNode parameter = new VarInsnNode(Opcodes.ALOAD, local);
      link(parameter, method.at(parameters++));
      return new SourceValue(type.getSize(), parameter);
    }

    @Override
    public SourceValue copyOperation(AbstractInsnNode step, SourceValue value) {
      return value;
    }
  }
}
