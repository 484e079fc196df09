package io.clusterapi.schemas;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The members of a class that another program can use, as lines of text. */
public final class PublicSignatures {
  private static final String INDENT = "  ";

  private PublicSignatures() {}

  /** Adds the signatures of a released jar to a file. Arguments: the jar, the file. */
  public static void main(String[] arguments) throws IOException, ClassNotFoundException {
    Path file = Path.of(arguments[1]);
    Map<String, Set<String>> signatures = Files.exists(file) ? read(file) : new TreeMap<>();
    try (JarFile jar = new JarFile(arguments[0]);
        URLClassLoader loader = loaderOf(Path.of(arguments[0]))) {
      for (String entry : jar.stream().map(JarEntry::getName).toList()) {
        if (entry.endsWith(".class")) {
          String name = entry.replaceFirst("\\.class$", "").replace('/', '.');
          Class<?> type = Class.forName(name, false, loader);
          if (Modifier.isPublic(type.getModifiers())) {
            signatures.computeIfAbsent(name, any -> new TreeSet<>()).addAll(declaredBy(type));
          }
        }
      }
    }
    List<String> lines = new ArrayList<>();
    signatures.forEach(
        (name, members) -> {
          lines.add(name);
          members.forEach(member -> lines.add(INDENT + member));
        });
    Files.write(file, lines);
  }

  /** Signatures by the name of their class. */
  static Map<String, Set<String>> read(Path file) throws IOException {
    Map<String, Set<String>> signatures = new TreeMap<>();
    Set<String> members = new TreeSet<>();
    for (String line : Files.readAllLines(file)) {
      if (line.startsWith(INDENT)) {
        members.add(line.strip());
      } else {
        members = signatures.computeIfAbsent(line, name -> new TreeSet<>());
      }
    }
    return signatures;
  }

  /** The supertypes of a class, and its public and protected members. */
  static Set<String> declaredBy(Class<?> type) {
    Set<String> signatures = new TreeSet<>();
    Stream.concat(
            Stream.ofNullable(type.getGenericSuperclass()), Stream.of(type.getGenericInterfaces()))
        .forEach(supertype -> signatures.add("is " + name(supertype)));
    Stream.<Member[]>of(
            type.getDeclaredConstructors(), type.getDeclaredMethods(), type.getDeclaredFields())
        .flatMap(Arrays::stream)
        .filter(member -> (member.getModifiers() & (Modifier.PUBLIC | Modifier.PROTECTED)) != 0)
        .filter(member -> !member.isSynthetic())
        .forEach(member -> signatures.add(signature(member)));
    return signatures;
  }

  private static String signature(Member member) {
    String modifiers =
        Modifier.toString(
            member.getModifiers() & (Modifier.PROTECTED | Modifier.STATIC | Modifier.ABSTRACT));
    if (member instanceof Field field) {
      return (field.getName() + ": " + name(field.getGenericType()) + " " + modifiers).strip();
    }
    Executable code = (Executable) member;
    return ((code instanceof Constructor<?> ? "new" : code.getName())
            + "("
            + names(code.getGenericParameterTypes())
            + ")"
            + (code instanceof Method method ? ": " + name(method.getGenericReturnType()) : "")
            + (code.getExceptionTypes().length == 0
                ? ""
                : " throws " + names(code.getGenericExceptionTypes()))
            + " "
            + modifiers)
        .strip();
  }

  private static String names(Type[] types) {
    return Stream.of(types).map(PublicSignatures::name).collect(Collectors.joining(", "));
  }

  private static String name(Type type) {
    return type.getTypeName()
        .replaceAll("(java\\.(lang|util)|io\\.clusterapi\\.events)\\.(?=[A-Z])", "");
  }

  /** Takes classes from the jar first, since this program has others of the same names. */
  private static URLClassLoader loaderOf(Path jar) throws IOException {
    return new URLClassLoader(
        new URL[] {jar.toUri().toURL()}, PublicSignatures.class.getClassLoader()) {
      @Override
      protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (findResource(name.replace('.', '/') + ".class") == null) {
          return super.loadClass(name, resolve);
        }
        Class<?> loaded = findLoadedClass(name);
        return loaded == null ? findClass(name) : loaded;
      }
    };
  }
}
