package io.clusterapi.machine.config;

import io.clusterapi.loop.plan.HostAdopter;
import io.clusterapi.machine.planning.adoption.AdoptedMachines;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;

/** Makes beans of planning classes, which know no CDI. */
@ApplicationScoped
class MachineBeans {

  @Produces
  @Singleton
  HostAdopter hostAdopter() {
    return new AdoptedMachines();
  }
}
