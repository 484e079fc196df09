package io.clusterapi.simulation.agent;

import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Asks the scheduler before each {@code synchronized}. A synchronized method becomes a method with
 * a synchronized block, since the JVM takes a method's monitor before its first instruction.
 */
final class Monitors extends ClassVisitor {
  private String type;

  Monitors(ClassVisitor next) {
    super(Opcodes.ASM9, next);
  }

  /** Whether a class has a synchronized block or method. */
  static boolean areIn(ClassReader reader) {
    boolean[] found = {false};
    MethodVisitor blocks =
        new MethodVisitor(Opcodes.ASM9) {
          @Override
          public void visitInsn(int opcode) {
            found[0] |= opcode == Opcodes.MONITORENTER;
          }
        };
    reader.accept(
        new ClassVisitor(Opcodes.ASM9) {
          @Override
          public MethodVisitor visitMethod(
              int access, String name, String descriptor, String signature, String[] thrown) {
            found[0] |= locksThis(access);
            return found[0] ? null : blocks;
          }
        },
        ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    return found[0];
  }

  private static boolean locksThis(int access) {
    return (access & Opcodes.ACC_SYNCHRONIZED) != 0
        && (access & (Opcodes.ACC_STATIC | Opcodes.ACC_NATIVE)) == 0;
  }

  @Override
  public void visit(
      int version, int access, String name, String signature, String parent, String[] interfaces) {
    type = name;
    super.visit(version, access, name, signature, parent, interfaces);
  }

  @Override
  public MethodVisitor visitMethod(
      int access, String name, String descriptor, String signature, String[] thrown) {
    int kept = locksThis(access) ? access & ~Opcodes.ACC_SYNCHRONIZED : access;
    MethodVisitor code = new Asking(super.visitMethod(kept, name, descriptor, signature, thrown));
    return locksThis(access) ? new AsBlock(code, type, Type.getReturnType(descriptor)) : code;
  }

  private static final class Asking extends MethodVisitor {
    Asking(MethodVisitor code) {
      super(Opcodes.ASM9, code);
    }

    @Override
    public void visitInsn(int opcode) {
      if (opcode == Opcodes.MONITORENTER) {
        super.visitInsn(Opcodes.DUP);
        super.visitMethodInsn(
            Opcodes.INVOKESTATIC,
            Agent.KERNEL + "ThreadCalls",
            "beforeMonitor",
            "(Ljava/lang/Object;)V",
            false);
      }
      super.visitInsn(opcode);
    }
  }

  /** All returns lead to one exit outside the handler. Otherwise the JIT refuses the method. */
  private static final class AsBlock extends MethodVisitor {
    private final String type;
    private final Object[] result;
    private final Label body = new Label();
    private final Label exit = new Label();
    private int returns = -1;

    AsBlock(MethodVisitor code, String type, Type result) {
      super(Opcodes.ASM9, code);
      this.type = type;
      this.result =
          switch (result.getSort()) {
            case Type.VOID -> new Object[0];
            case Type.LONG -> new Object[] {Opcodes.LONG};
            case Type.FLOAT -> new Object[] {Opcodes.FLOAT};
            case Type.DOUBLE -> new Object[] {Opcodes.DOUBLE};
            case Type.OBJECT, Type.ARRAY -> new Object[] {result.getInternalName()};
            default -> new Object[] {Opcodes.INTEGER};
          };
    }

    @Override
    public void visitCode() {
      super.visitCode();
      monitor(Opcodes.MONITORENTER);
      super.visitLabel(body);
      // A loop at the first instruction needs a frame of its own.
      super.visitInsn(Opcodes.NOP);
    }

    @Override
    public void visitInsn(int opcode) {
      if (opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN) {
        returns = opcode;
        super.visitJumpInsn(Opcodes.GOTO, exit);
      } else {
        super.visitInsn(opcode);
      }
    }

    @Override
    public void visitMaxs(int stack, int locals) {
      Label failed = new Label();
      super.visitTryCatchBlock(body, failed, failed, null);
      end(failed, new Object[] {"java/lang/Throwable"}, Opcodes.ATHROW);
      if (returns >= 0) {
        end(exit, result, returns);
      }
      super.visitMaxs(stack, locals);
    }

    private void end(Label label, Object[] stack, int opcode) {
      super.visitLabel(label);
      super.visitFrame(Opcodes.F_NEW, 1, new Object[] {type}, stack.length, stack);
      monitor(Opcodes.MONITOREXIT);
      super.visitInsn(opcode);
    }

    private void monitor(int opcode) {
      super.visitVarInsn(Opcodes.ALOAD, 0);
      super.visitInsn(opcode);
    }
  }
}
