package io.clusterapi.simulator.machine;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;

import java.io.ByteArrayOutputStream;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The programs of a script that restores etcd. Each knows only the options that a restore needs.
 * Any other program or option ends the script, so that no step counts as done by mistake.
 */
final class RestorePrograms implements ScriptRun.Programs {
  private static final Set<String> OF_THE_SHELL = Set.of("kubeadm", "cat", "echo", "rm", "mkdir");
  private static final Pattern CURL =
      Pattern.compile("-(f[sSg]*k?)(?: --(?:connect-timeout|speed-time) \\d+)* (\\S+)");
  private static final Pattern OPENSSL =
      Pattern.compile("enc -d -aes-256-ctr -K (\\S*) -iv (\\S*)");

  /** Only patterns that mean the same to sed and to Java. */
  private static final Pattern SED =
      Pattern.compile("-n s/(\\^?(?:(?:[\\w =:.-]|\\[[\\w -]+])\\*?)+)//p");

  private static final Pattern TAIL = Pattern.compile("-n (\\d{1,6})");
  private static final Pattern SECONDS = Pattern.compile("\\d{1,6}");
  private static final Pattern MOVE = Pattern.compile("(/.+) (/.+)");
  private static final int CURL_FAILED = 22;

  private final Machine machine;
  private final NodeTools tools;
  private final ScriptRun.Programs shell;
  private final Executor executor;
  private final Consumer<String> log;

  /**
   * @param shell runs the programs that every script has
   */
  RestorePrograms(
      Machine machine,
      NodeTools tools,
      ScriptRun.Programs shell,
      Executor executor,
      Consumer<String> log) {
    this.machine = machine;
    this.tools = tools;
    this.shell = shell;
    this.executor = executor;
    this.log = log;
  }

  @Override
  public CompletionStage<Integer> run(
      List<String> words, byte[] input, ByteArrayOutputStream output) {
    if (OF_THE_SHELL.contains(words.getFirst())) {
      return shell.run(words, input, output);
    }
    return switch (words.getFirst()) {
      case "curl" -> curl(match(CURL, words), output);
      case "sleep" ->
          tools
              .sleep(Duration.ofSeconds(Long.parseLong(match(SECONDS, words).group())))
              .thenApply(_ -> 0);
      default -> completedFuture(runAtOnce(words, input, output));
    };
  }

  private int runAtOnce(List<String> words, byte[] input, ByteArrayOutputStream output) {
    List<String> arguments = words.subList(1, words.size());
    try {
      return switch (words.getFirst()) {
        case "umask" -> 0;
        case "command" -> words.equals(List.of("command", "-v", "etcdutl")) ? 0 : refuse(words);
        case "[" -> test(words);
        case "mv" -> move(match(MOVE, words));
        case "sed" -> sed(match(SED, words), input, output);
        case "tail" -> tail(match(TAIL, words), input, output);
        case "sha256sum" -> arguments.isEmpty() ? sha256sum(input, output) : refuse(words);
        case "openssl" -> decrypt(match(OPENSSL, words), input, output);
        case "etcdutl" -> etcdutl(arguments);
        default -> refuse(words);
      };
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java lacks SHA-256 or AES in counter mode", e);
    }
  }

  private Matcher match(Pattern arguments, List<String> words) {
    Matcher matcher = arguments.matcher(String.join(" ", words.subList(1, words.size())));
    if (!matcher.matches()) {
      refuse(words);
    }
    return matcher;
  }

  /** The arguments stay out of the log: they may hold a key. */
  private int refuse(List<String> words) {
    log.accept("the simulated machine does not know this use of " + words.getFirst());
    throw new ScriptRun.Exit(ScriptRun.BROKEN);
  }

  private CompletionStage<Integer> curl(Matcher arguments, ByteArrayOutputStream output) {
    return tools
        .download(arguments.group(2), !arguments.group(1).contains("k"))
        .handleAsync(
            (body, failure) -> {
              if (failure != null) {
                log.accept(
                    "curl: "
                        + Objects.requireNonNullElse(failure.getCause(), failure).getMessage());
                return CURL_FAILED;
              }
              output.writeBytes(body);
              return 0;
            },
            executor);
  }

  private int test(List<String> words) {
    boolean negated = words.size() > 1 && words.get(1).equals("!");
    List<String> test = words.subList(negated ? 2 : 1, words.size());
    boolean holds;
    if (test.size() == 3 && test.get(0).equals("-e")) {
      holds = !machine.files().listTree(test.get(1)).isEmpty();
    } else if (test.size() == 4 && test.get(1).equals("=")) {
      holds = test.get(0).equals(test.get(2));
    } else if (String.join(" ", test).matches("\\d{1,18} -lt \\d{1,18} ]")) {
      holds = Long.parseLong(test.get(0)) < Long.parseLong(test.get(2));
    } else {
      return refuse(words);
    }
    return holds == negated ? 1 : 0;
  }

  private int move(Matcher paths) {
    if (machine.files().move(paths.group(1), paths.group(2))) {
      return 0;
    }
    log.accept("mv: cannot stat '" + paths.group(1) + "': No such file or directory");
    return 1;
  }

  private static int sed(Matcher script, byte[] input, ByteArrayOutputStream output) {
    Pattern removed = Pattern.compile(script.group(1));
    lines(input).stream()
        .map(removed::matcher)
        .filter(Matcher::find)
        .forEach(line -> print(line.replaceFirst(""), output));
    return 0;
  }

  private static int tail(Matcher count, byte[] input, ByteArrayOutputStream output) {
    List<String> lines = lines(input);
    lines.stream()
        .skip(Math.max(0, lines.size() - Integer.parseInt(count.group(1))))
        .forEach(line -> print(line, output));
    return 0;
  }

  private static int sha256sum(byte[] input, ByteArrayOutputStream output)
      throws GeneralSecurityException {
    print(
        HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(input)) + "  -",
        output);
    return 0;
  }

  private int decrypt(Matcher arguments, byte[] input, ByteArrayOutputStream output)
      throws GeneralSecurityException {
    String key = arguments.group(1);
    String counter = arguments.group(2);
    if (!key.matches("\\p{XDigit}{64}") || !counter.matches("\\p{XDigit}{32}")) {
      log.accept("openssl: invalid hex key or iv value");
      return 1;
    }
    Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
    cipher.init(
        Cipher.DECRYPT_MODE,
        new SecretKeySpec(HexFormat.of().parseHex(key), "AES"),
        new IvParameterSpec(HexFormat.of().parseHex(counter)));
    output.writeBytes(cipher.doFinal(input));
    return 0;
  }

  private int etcdutl(List<String> arguments) {
    log.accept("+ etcdutl " + String.join(" ", arguments));
    CommandResult result = tools.etcdutl(machine, arguments);
    result.output().lines().forEach(log);
    return result.exitCode();
  }

  private static List<String> lines(byte[] text) {
    return new String(text, UTF_8).lines().toList();
  }

  private static void print(String line, ByteArrayOutputStream output) {
    output.writeBytes((line + "\n").getBytes(UTF_8));
  }
}
