package io.clusterapi.http.serving;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.clusterapi.http.apply.TypeShape;
import io.clusterapi.model.Kind;
import io.clusterapi.model.Schemas;
import io.clusterapi.model.admission.gate.Admission;
import io.clusterapi.model.admission.gate.Admitted;
import io.clusterapi.model.conversion.Conversion;
import io.clusterapi.model.schema.FieldValidation;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The rules of the resource model: its conversion, its admission and its schemas. */
public class ModelRules implements ObjectRules {
  private final Map<Kind, TypeShape> shapes = new ConcurrentHashMap<>();

  @Override
  public ObjectNode toStorage(Kind kind, ObjectNode object) {
    return Conversion.toStorage(object);
  }

  @Override
  public ObjectNode toVersion(Kind kind, ObjectNode stored, String version) {
    return Conversion.shown(Schemas.of(kind).decodable(stored), kind.apiVersion(version));
  }

  @Override
  public Admitted admit(
      Kind kind, ObjectNode object, Optional<ObjectNode> existing, FieldValidation validation) {
    return Admission.admit(kind, object, existing, validation);
  }

  @Override
  public TypeShape shape(Kind kind) {
    return shapes.computeIfAbsent(kind, any -> TypeShape.ofObject(Schemas.of(any).document()));
  }
}
