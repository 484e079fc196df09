package io.clusterapi.simulation.agent;

import java.lang.instrument.ClassFileTransformer;
import java.security.ProtectionDomain;
import java.util.List;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Decides how each class is changed. */
final class Rewriter implements ClassFileTransformer {
  private static final String THREAD = "java/lang/Thread";
  private static final String ENUM = "java/lang/Enum";
  private static final String THREAD_CALLS = Agent.KERNEL + "ThreadCalls";
  private static final String SOCKET_CALLS = Agent.KERNEL + "SocketCalls";

  /** The kernel builds on these, or they run real servers and measure real time. */
  private static final List<String> UNCHANGED =
      List.of(
          Agent.KERNEL,
          "io/clusterapi/simulation/agent/",
          "io/clusterapi/embedded/",
          "java/lang/Object",
          "java/lang/ClassLoader",
          "java/lang/VirtualThread",
          "java/lang/invoke/",
          "java/lang/ref/",
          "java/util/concurrent/locks/LockSupport",
          "java/net/URLClassLoader",
          "jdk/internal/loader/",
          "jdk/internal/misc/",
          "jdk/internal/perf/",
          "org/apache/maven/",
          "org/objectweb/asm/");

  /** Code that may wait while it holds a monitor. The watchdog names any other such code. */
  private static final List<String> WAITS_IN_MONITORS =
      List.of("io/clusterapi/", "io/fabric8/kubernetes/client/", "org/flywaydb/");

  private static final List<String> SOCKETS =
      List.of(
          "java/nio/channels/spi/AbstractSelectableChannel",
          "java/nio/channels/spi/AbstractSelector");

  private final Redirects redirects;

  Rewriter(Redirects redirects) {
    this.redirects = redirects;
  }

  @Override
  public byte[] transform(
      ClassLoader loader, String name, Class<?> loaded, ProtectionDomain domain, byte[] bytes) {
    try {
      return name == null ? null : rewrite(name, bytes);
    } catch (RuntimeException e) {
      // The JVM would ignore the failure, and the class would read the real clock.
      System.err.println("The simulation cannot change " + name + ": " + e);
      Runtime.getRuntime().halt(1);
      return null;
    }
  }

  /** Returns null for a class that stays as it is. */
  byte[] rewrite(String name, byte[] bytes) {
    if (beginsWithAny(name, UNCHANGED)) {
      return null;
    }
    ClassReader reader = new ClassReader(bytes);
    boolean calls = !name.equals(THREAD) && redirects.mayApplyTo(reader);
    boolean monitors = beginsWithAny(name, WAITS_IN_MONITORS) && Monitors.areIn(reader);
    boolean thread = name.equals(THREAD) || reader.getSuperName().endsWith("Thread");
    if (!calls && !monitors && !thread && !SOCKETS.contains(name) && !name.equals(ENUM)) {
      return null;
    }
    ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
    ClassVisitor changes =
        new ClassVisitor(Opcodes.ASM9, writer) {
          @Override
          public MethodVisitor visitMethod(
              int access, String method, String descriptor, String signature, String[] thrown) {
            MethodVisitor code = super.visitMethod(access, method, descriptor, signature, thrown);
            if (name.equals(ENUM) && method.equals("hashCode")) {
              writeHashOfEnum(code);
              return null;
            }
            code = notifying(code, name, thread, method + descriptor);
            return calls ? new RedirectedCalls(code, name, method, redirects) : code;
          }
        };
    reader.accept(
        monitors ? new Monitors(changes) : changes, monitors ? ClassReader.EXPAND_FRAMES : 0);
    return writer.toByteArray();
  }

  private static void writeHashOfEnum(MethodVisitor code) {
    code.visitCode();
    code.visitVarInsn(Opcodes.ALOAD, 0);
    code.visitMethodInsn(
        Opcodes.INVOKESTATIC, Agent.KERNEL + "RandomCalls", "hash", "(Ljava/lang/Enum;)I", false);
    code.visitInsn(Opcodes.IRETURN);
    code.visitMaxs(0, 0);
    code.visitEnd();
  }

  /** Tells the kernel of the life of threads and sockets. */
  private static MethodVisitor notifying(
      MethodVisitor code, String type, boolean thread, String method) {
    if (thread && method.equals("run()V")) {
      return new Notice(code, true, THREAD_CALLS, "beforeRun", "()V");
    }
    if (SOCKETS.contains(type) && method.startsWith("<init>")) {
      return new Notice(code, false, SOCKET_CALLS, "opened", "(Ljava/lang/Object;)V");
    }
    if (!type.equals(THREAD)) {
      return code;
    }
    return switch (method) {
      case "start()V", "start(Ljdk/internal/vm/ThreadContainer;)V" ->
          new Notice(code, true, THREAD_CALLS, "beforeStart", "(Ljava/lang/Thread;)V");
      case "interrupt()V" ->
          new Notice(code, false, THREAD_CALLS, "afterInterrupt", "(Ljava/lang/Thread;)V");
      case "exit()V" -> new Notice(code, true, THREAD_CALLS, "beforeExit", "()V");
      default -> code;
    };
  }

  private static boolean beginsWithAny(String name, List<String> prefixes) {
    for (String prefix : prefixes) {
      if (name.startsWith(prefix)) {
        return true;
      }
    }
    return false;
  }

  /** Calls the kernel at the beginning or the end of a method, with {@code this} if it takes it. */
  private static final class Notice extends MethodVisitor {
    private final boolean atBeginning;
    private final String owner;
    private final String name;
    private final String descriptor;

    Notice(MethodVisitor code, boolean atBeginning, String owner, String name, String descriptor) {
      super(Opcodes.ASM9, code);
      this.atBeginning = atBeginning;
      this.owner = owner;
      this.name = name;
      this.descriptor = descriptor;
    }

    @Override
    public void visitCode() {
      super.visitCode();
      if (atBeginning) {
        call();
      }
    }

    @Override
    public void visitInsn(int opcode) {
      if (!atBeginning && opcode == Opcodes.RETURN) {
        call();
      }
      super.visitInsn(opcode);
    }

    private void call() {
      if (!descriptor.equals("()V")) {
        super.visitVarInsn(Opcodes.ALOAD, 0);
      }
      super.visitMethodInsn(Opcodes.INVOKESTATIC, owner, name, descriptor, false);
    }
  }
}
