package io.clusterapi.e2e.manual;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.clusterapi.clusterctl.command.Clusterctl;
import io.clusterapi.clusterctl.command.options.Terminal;
import io.clusterapi.e2e.manual.Bash.Call;
import io.clusterapi.e2e.manual.Bash.Program;
import io.clusterapi.e2e.manual.Bash.Result;
import io.clusterapi.e2e.stack.Stack;
import io.clusterapi.e2e.stack.TestCluster;
import io.clusterapi.local.Component;
import io.clusterapi.local.cluster.Bundle;
import io.clusterapi.local.cluster.Values;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The programs of the manual that call the stack or wait for it, as threads of the simulation.
 * clusterctl is the real one. The others refuse each use that they do not know.
 */
record SimulatedPrograms(Stack stack) {
  private static final int PATIENCE_MINUTES = 15;

  Map<String, Program> byName() {
    return Map.of(
        "clusterctl", SimulatedPrograms::clusterctl,
        "kubectl", call -> new SimulatedKubectl(stack, call).run(),
        "./capi", this::capi,
        "curl", this::curl,
        "sleep", SimulatedPrograms::sleep);
  }

  private static Result clusterctl(Call call) throws Exception {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text, true);
    InputStream keyboard =
        new ByteArrayInputStream(call.input().getBytes(UTF_8)) {
          /** A terminal shows what is typed. */
          @Override
          public synchronized int read(byte[] target, int offset, int length) {
            out.print(available() > 0 ? call.input() : "");
            return super.read(target, offset, length);
          }
        };
    Map<String, String> environment =
        Map.of("KUBECONFIG", call.kubeconfig(), "TERM", "dumb", "COLUMNS", "100", "LINES", "50");
    Terminal terminal =
        new Terminal(
            out,
            out,
            keyboard,
            !call.input().isEmpty(),
            environment,
            call.folder(),
            Clock.systemUTC());
    FutureTask<Integer> command =
        new FutureTask<>(() -> Clusterctl.run(terminal, call.arguments().toArray(String[]::new)));
    new Thread(command, "clusterctl").start();
    try {
      int exitCode = command.get(PATIENCE_MINUTES, TimeUnit.MINUTES);
      return new Result(exitCode, text.toString());
    } catch (TimeoutException e) {
      command.cancel(true);
      throw new AssertionError(
          "clusterctl %s does not end:%n%s".formatted(call.arguments(), text), e);
    }
  }

  /** The stack runs already, so this is what the launcher does after its start. */
  private Result capi(Call call) throws Exception {
    List<String> words = call.arguments();
    String line = String.join(" ", words);
    StringBuilder output = new StringBuilder();
    if (line.equals("quickstart")) {
      new TestCluster(stack, "default", "demo").apply(3, 2).awaitReady(3, 2);
      output.append("Cluster default/demo is Ready: 3/3 control plane, 2/2 workers, in 0.0 s\n");
    } else if (line.equals("kubeconfig")) {
      output.append(stack.local().kubeconfig()).append('\n');
    } else if (line.matches("apply -f \\S+ --env \\S+")) {
      Map<String, String> values = Values.ofFile(call.folder().resolve(words.get(4)));
      Bundle.read(
              Files.readString(call.folder().resolve(words.get(2))), Values.from(List.of(values)))
          .apply(stack.api(), applied -> output.append(applied).append('\n'));
    } else if (line.equals("down")) {
      stack.local().options().components().stream()
          .filter(component -> component.role() == Component.Role.SERVICE)
          .forEach(stack.local()::stop);
    } else {
      throw new UnsupportedOperationException("./capi " + line);
    }
    return new Result(0, output.toString());
  }

  /** Calls the service whose default port the address has. */
  private Result curl(Call call) throws IOException {
    List<String> words = call.arguments();
    if (!String.join("\n", words).matches("-s\n(-H\n.+: .+\n)?http://127\\.0\\.0\\.1:.+")) {
      throw new UnsupportedOperationException("curl " + words);
    }
    URI asked = URI.create(words.getLast());
    Component service =
        Component.values().stream()
            .filter(component -> component.defaultPort() == asked.getPort())
            .findFirst()
            .orElseThrow();
    HttpURLConnection request =
        (HttpURLConnection)
            stack.local().address(service).resolve(asked.getPath()).toURL().openConnection();
    request.setRequestProperty("Accept", "*/*");
    if (words.contains("-H")) {
      String[] header = words.get(2).split(": ", 2);
      request.setRequestProperty(header[0], header[1]);
    }
    try (InputStream body =
        request.getResponseCode() < 400 ? request.getInputStream() : request.getErrorStream()) {
      return new Result(0, new String(body.readAllBytes(), UTF_8));
    }
  }

  /** The page's own pause, in virtual time. */
  private static Result sleep(Call call) throws InterruptedException {
    TimeUnit.SECONDS.sleep(Long.parseLong(call.arguments().getFirst()));
    return new Result(0, "");
  }
}
