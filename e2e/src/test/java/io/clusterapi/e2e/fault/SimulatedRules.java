package io.clusterapi.e2e.fault;

import io.clusterapi.embedded.Ports;
import io.clusterapi.local.Component;
import io.clusterapi.simulation.Plane;
import io.clusterapi.simulation.kernel.Scheduler;
import io.clusterapi.simulation.kernel.VirtualProcess;
import java.util.ArrayList;
import java.util.List;
import org.jboss.byteman.agent.Main;
import org.jboss.byteman.agent.submit.ScriptText;
import org.jboss.byteman.agent.submit.Submit;

/**
 * Byteman's rules in the services of a simulation. All services share their classes, so each rule
 * asks which process calls it. A service that was started again has no rules.
 */
final class SimulatedRules {
  private static final String PROCESS = VirtualProcess.class.getName();

  private static Submit byteman;

  private final Plane plane;
  private final List<ScriptText> installed = new ArrayList<>();

  SimulatedRules(Plane plane) {
    this.plane = plane;
  }

  void install(Component service, List<Rule> rules) throws Exception {
    long process = plane.process(service).id();
    List<ScriptText> scripts = rules.stream().map(rule -> script(rule, process)).toList();
    String answer = Scheduler.unsimulated(() -> byteman().addScripts(scripts));
    installed.addAll(scripts);
    if (answer.contains("ERROR") || answer.contains("exception")) {
      throw new IllegalStateException("%s refused a rule: %s".formatted(service, answer));
    }
  }

  /**
   * Takes the rules out. It fails if one of them could not run, since its fault was then missing.
   */
  void removeAll() throws Exception {
    if (installed.isEmpty()) {
      return;
    }
    installed.clear();
    String report = Scheduler.unsimulated(() -> byteman().listAllRules());
    Scheduler.unsimulated(() -> byteman().deleteAllRules());
    if (report.contains("threw ") || report.contains("failed to ")) {
      throw new IllegalStateException("a rule did not run: " + report);
    }
  }

  private static ScriptText script(Rule rule, long process) {
    Rule ofProcess =
        new Rule(
            rule.name() + " in " + process,
            rule.type(),
            rule.method(),
            rule.where(),
            "%s.isCurrent(%dL) && (%s)".formatted(PROCESS, process, rule.condition()),
            rule.action());
    return new ScriptText(ofProcess.name(), ofProcess.text());
  }

  private static Submit byteman() throws Exception {
    if (byteman == null) {
      int port = Ports.free();
      Main.premain(
          "listener:true,address:127.0.0.1,port:" + port,
          io.clusterapi.simulation.agent.Agent.instrumentation());
      byteman = new Submit("127.0.0.1", port);
    }
    return byteman;
  }
}
