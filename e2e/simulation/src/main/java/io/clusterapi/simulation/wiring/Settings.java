package io.clusterapi.simulation.wiring;

import io.quarkus.runtime.configuration.DurationConverter;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.Converters;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.config.spi.Converter;

/** A service's settings, from its environment above its defaults. */
final class Settings {
  private final SmallRyeConfig config;

  Settings(Program program, Map<String, String> environment, String version) {
    SmallRyeConfigBuilder builder =
        new SmallRyeConfigBuilder()
            .addDefaultInterceptors()
            .withSources(new EnvConfigSource(environment, EnvConfigSource.ORDINAL))
            .withSources(new PropertiesConfigSource(program.defaults(), "defaults", 100))
            .withDefaultValue("quarkus.application.version", version)
            .withConverter(Duration.class, 200, new DurationConverter())
            .withValidateUnknown(false);
    program.classes().stream()
        .filter(type -> type.isAnnotationPresent(ConfigMapping.class))
        .forEach(builder::withMapping);
    this.config = builder.build();
  }

  SmallRyeConfig config() {
    return config;
  }

  /** The value of a parameter that asks for a setting or a mapping of settings. */
  Optional<Object> resolve(Parameter parameter) {
    if (parameter.getType().isAnnotationPresent(ConfigMapping.class)) {
      return Optional.of(config.getConfigMapping(parameter.getType()));
    }
    ConfigProperty property = parameter.getAnnotation(ConfigProperty.class);
    if (property == null) {
      return Optional.empty();
    }
    String text = config.getConfigValue(property.name()).getValue();
    if (text == null) {
      boolean hasDefault = !property.defaultValue().equals(ConfigProperty.UNCONFIGURED_VALUE);
      text = hasDefault ? property.defaultValue() : "";
    }
    Object value = converter(parameter.getParameterizedType()).convert(text);
    if (value == null) {
      throw new IllegalStateException(property.name() + " is not set");
    }
    return Optional.of(value);
  }

  private Converter<?> converter(Type type) {
    if (type instanceof ParameterizedType generic) {
      Converter<?> element = converter(generic.getActualTypeArguments()[0]);
      return generic.getRawType() == List.class
          ? Converters.<Object, List<Object>>newCollectionConverter(element, ArrayList::new)
          : Converters.newOptionalConverter(element);
    }
    return config.requireConverter((Class<?>) type);
  }
}
