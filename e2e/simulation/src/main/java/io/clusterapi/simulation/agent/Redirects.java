package io.clusterapi.simulation.agent;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.objectweb.asm.AnnotationVisitor;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * The methods with {@code @Replaces} or {@code @ReplacesField}. They are read from class files,
 * since reflection would load their parameters' classes before the agent can change those.
 */
final class Redirects {
  private static final int FIELD_REFERENCE = 9;
  private static final int INTERFACE_METHOD_REFERENCE = 11;

  /** A replacement. */
  static final class Redirect {
    String owner;
    String name;
    String descriptor;
    String replacedOwner;
    String replacedName;
    String callers = "";
    boolean withCaller;
    boolean ofField;

    /** Whether it takes exactly the values that this call has on the stack. */
    boolean fits(boolean isStatic, String called) {
      Type[] own = Type.getArgumentTypes(descriptor);
      int first = isStatic ? 0 : 1;
      int end = own.length - (withCaller ? 1 : 0);
      return first <= end
          && Arrays.equals(Arrays.copyOfRange(own, first, end), Type.getArgumentTypes(called));
    }
  }

  /** By the name of the replaced member. */
  private final Map<String, List<Redirect>> byName = new HashMap<>();

  void read(byte[] classFile) {
    ClassReader reader = new ClassReader(classFile);
    reader.accept(
        new ClassVisitor(Opcodes.ASM9) {
          @Override
          public MethodVisitor visitMethod(
              int access, String name, String descriptor, String signature, String[] thrown) {
            return new MethodVisitor(Opcodes.ASM9) {
              @Override
              public AnnotationVisitor visitAnnotation(String type, boolean visible) {
                if (!type.startsWith("L" + Agent.KERNEL + "Replaces")) {
                  return null;
                }
                Redirect redirect = new Redirect();
                redirect.owner = reader.getClassName();
                redirect.name = name;
                redirect.descriptor = descriptor;
                redirect.ofField = type.endsWith("Field;");
                return values(redirect);
              }
            };
          }
        },
        ClassReader.SKIP_CODE);
  }

  private AnnotationVisitor values(Redirect redirect) {
    return new AnnotationVisitor(Opcodes.ASM9) {
      @Override
      public void visit(String key, Object value) {
        String text = value.toString().replace('.', '/');
        switch (key) {
          case "callers" -> redirect.callers = text;
          case "withCaller" -> redirect.withCaller = (Boolean) value;
          default -> {
            int member = text.lastIndexOf('/');
            redirect.replacedOwner = text.substring(0, member);
            redirect.replacedName = text.substring(member + 1);
            byName.computeIfAbsent(redirect.replacedName, _ -> new ArrayList<>()).add(redirect);
          }
        }
      }
    };
  }

  List<Redirect> all() {
    return byName.values().stream().flatMap(List::stream).toList();
  }

  /** The replacement of a call in a class; null if there is none. */
  Redirect ofCall(String caller, boolean isStatic, String owner, String name, String descriptor) {
    for (Redirect redirect : byName.getOrDefault(name, List.of())) {
      if (!redirect.ofField
          && applies(redirect, caller, owner)
          && redirect.fits(isStatic, descriptor)) {
        return redirect;
      }
    }
    return null;
  }

  /** The replacement of a read in a class; null if there is none. */
  Redirect ofField(String caller, String owner, String name) {
    for (Redirect redirect : byName.getOrDefault(name, List.of())) {
      if (redirect.ofField && applies(redirect, caller, owner)) {
        return redirect;
      }
    }
    return null;
  }

  /** Whether a class names a replaced member. Most do not, and the constant pool tells quickly. */
  boolean mayApplyTo(ClassReader reader) {
    char[] buffer = new char[reader.getMaxStringLength()];
    String caller = reader.getClassName();
    for (int i = 1; i < reader.getItemCount(); i++) {
      int at = reader.getItem(i);
      int tag = at == 0 ? 0 : reader.readByte(at - 1);
      if (tag >= FIELD_REFERENCE && tag <= INTERFACE_METHOD_REFERENCE) {
        String name = reader.readUTF8(reader.getItem(reader.readUnsignedShort(at + 2)), buffer);
        for (Redirect redirect : byName.getOrDefault(name, List.of())) {
          if (applies(redirect, caller, reader.readClass(at, buffer))) {
            return true;
          }
        }
      }
    }
    return false;
  }

  /** An owner that ends with a star stands for all classes that begin like it. */
  private static boolean applies(Redirect redirect, String caller, String owner) {
    String wanted = redirect.replacedOwner;
    return caller.startsWith(redirect.callers)
        && !caller.equals(redirect.owner)
        && (wanted.endsWith("*")
            ? owner.regionMatches(0, wanted, 0, wanted.length() - 1)
            : owner.equals(wanted));
  }
}
