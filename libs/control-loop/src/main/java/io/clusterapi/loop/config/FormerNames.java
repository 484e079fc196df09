package io.clusterapi.loop.config;

import io.smallrye.config.ConfigSourceInterceptor;
import io.smallrye.config.ConfigSourceInterceptorContext;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.Priorities;
import jakarta.annotation.Priority;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Keeps the former names of settings working. Of a former and a current name, the source with the
 * higher rank wins, and within one source the current name.
 *
 * <p>SmallRye's own interceptor for this lists both names. The Kafka connector would then find a
 * second channel.
 */
@Priority(Priorities.LIBRARY + 250)
public final class FormerNames implements ConfigSourceInterceptor {
  private static final long serialVersionUID = 1L;

  /** Former names by current name. Each stands for all settings that begin with it. */
  private static final Map<String, String> FORMER =
      Map.of(
          "capi.reconcile.at-once", "capi.lanes.at-once",
          "capi.reconcile.threads", "capi.lanes.threads",
          "capi.reconcile.clusters-in-memory", "capi.lanes.slices-in-memory",
          "mp.messaging.incoming.states.", "mp.messaging.incoming.facts.",
          "MP_MESSAGING_INCOMING_STATES_", "MP_MESSAGING_INCOMING_FACTS_");

  @Override
  public ConfigValue getValue(ConfigSourceInterceptorContext context, String name) {
    ConfigValue current = context.proceed(name);
    for (var names : FORMER.entrySet()) {
      if (name.startsWith(names.getKey())) {
        ConfigValue former =
            context.proceed(names.getValue() + name.substring(names.getKey().length()));
        if (former != null
            && (current == null || former.getSourceOrdinal() > current.getSourceOrdinal())) {
          return former.withName(name);
        }
      }
    }
    return current;
  }

  @Override
  public Iterator<String> iterateNames(ConfigSourceInterceptorContext context) {
    Set<String> names = new LinkedHashSet<>();
    context.iterateNames().forEachRemaining(name -> names.add(currentName(name)));
    return names.iterator();
  }

  private static String currentName(String name) {
    for (var names : FORMER.entrySet()) {
      if (name.startsWith(names.getValue())) {
        return names.getKey() + name.substring(names.getValue().length());
      }
    }
    return name;
  }
}
