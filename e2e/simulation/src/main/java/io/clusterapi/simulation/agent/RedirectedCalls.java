package io.clusterapi.simulation.agent;

import io.clusterapi.simulation.agent.Redirects.Redirect;
import java.util.Set;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Applies the {@link Redirects} to the code of one method. */
final class RedirectedCalls extends MethodVisitor {
  private static final String FORK_JOIN_POOL = "Ljava/util/concurrent/ForkJoinPool;";

  /**
   * In JDK 25, the pool of CompletableFuture is a ForkJoinPool, which has no replacement. These
   * methods use it as a plain Executor. The others use it for timers, which the kernel replaces.
   */
  static final Set<String> USERS_OF_AN_EXECUTOR =
      Set.of("supplyAsync", "runAsync", "defaultExecutor");

  private final String caller;
  private final String method;
  private final Redirects redirects;

  RedirectedCalls(MethodVisitor code, String caller, String method, Redirects redirects) {
    super(Opcodes.ASM9, code);
    this.caller = caller;
    this.method = method;
    this.redirects = redirects;
  }

  @Override
  public void visitMethodInsn(
      int opcode, String owner, String name, String descriptor, boolean ofInterface) {
    Redirect redirect =
        opcode == Opcodes.INVOKESPECIAL
            ? null
            : redirects.ofCall(caller, opcode == Opcodes.INVOKESTATIC, owner, name, descriptor);
    if (redirect == null) {
      super.visitMethodInsn(opcode, owner, name, descriptor, ofInterface);
      return;
    }
    if (redirect.withCaller) {
      // A replacement for many classes learns the called class instead.
      super.visitLdcInsn(redirect.replacedOwner.endsWith("*") ? owner : caller);
    }
    call(redirect, Type.getReturnType(descriptor));
  }

  @Override
  public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
    super.visitFieldInsn(opcode, owner, name, descriptor);
    Redirect redirect = opcode == Opcodes.GETSTATIC ? redirects.ofField(caller, owner, name) : null;
    if (redirect == null) {
      return;
    }
    if (!descriptor.equals(FORK_JOIN_POOL)) {
      call(redirect, Type.getType(descriptor));
    } else if (USERS_OF_AN_EXECUTOR.contains(method)) {
      call(redirect, Type.getObjectType("java/util/concurrent/Executor"));
    }
  }

  /** A reference to a method, such as {@code System::nanoTime}. */
  @Override
  public void visitInvokeDynamicInsn(
      String name, String descriptor, Handle bootstrap, Object... arguments) {
    Redirect redirect =
        arguments.length == 3 && arguments[1] instanceof Handle target
            ? redirects.ofCall(
                caller,
                target.getTag() == Opcodes.H_INVOKESTATIC,
                target.getOwner(),
                target.getName(),
                target.getDesc())
            : null;
    if (redirect == null) {
      super.visitInvokeDynamicInsn(name, descriptor, bootstrap, arguments);
      return;
    }
    Handle replacement =
        new Handle(
            Opcodes.H_INVOKESTATIC, redirect.owner, redirect.name, redirect.descriptor, false);
    String captured = descriptor;
    if (redirect.withCaller) {
      // Captured values come first, so this fits only methods without parameters.
      super.visitLdcInsn(caller);
      captured = descriptor.replace(")", "Ljava/lang/String;)");
    }
    super.visitInvokeDynamicInsn(
        name, captured, bootstrap, arguments[0], replacement, arguments[2]);
  }

  private void call(Redirect redirect, Type wanted) {
    super.visitMethodInsn(
        Opcodes.INVOKESTATIC, redirect.owner, redirect.name, redirect.descriptor, false);
    if (!wanted.equals(Type.getReturnType(redirect.descriptor))) {
      super.visitTypeInsn(Opcodes.CHECKCAST, wanted.getInternalName());
    }
  }
}
