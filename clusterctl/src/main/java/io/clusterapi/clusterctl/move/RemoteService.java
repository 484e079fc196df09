package io.clusterapi.clusterctl.move;

import com.fasterxml.jackson.databind.JsonNode;
import io.clusterapi.archive.RemoteBackups;
import io.clusterapi.clusterctl.ApiClient;
import io.clusterapi.model.Mapper;
import io.clusterapi.model.Owner;
import io.clusterapi.model.move.BackupParticipant;
import io.clusterapi.model.move.Finding;
import io.clusterapi.model.move.Move;
import io.clusterapi.model.move.MoveEntry;
import io.clusterapi.model.move.MoveItem;
import io.clusterapi.model.move.MoveParticipant;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** A service behind the gateway of a management plane. */
record RemoteService(ApiClient api, Owner service, Patience patience) implements MoveParticipant {
  @Override
  public MoveParticipant.State state(String id) {
    return Mapper.value(take("state", Map.of("id", id)), MoveParticipant.State.class);
  }

  @Override
  public boolean hold(Move move) {
    return take("hold", Map.of("move", move)).asBoolean();
  }

  @Override
  public long publish(String id) {
    return take("publish", Map.of("id", id)).asLong(-1);
  }

  @Override
  public boolean consume(String id) {
    return take("consume", Map.of("id", id)).asBoolean();
  }

  @Override
  public List<MoveEntry> list(String namespace) {
    return List.of(Mapper.value(take("list", Map.of("namespace", namespace)), MoveEntry[].class));
  }

  @Override
  public List<MoveItem> read(List<MoveEntry> entries) {
    return List.of(Mapper.value(take("read", Map.of("entries", entries)), MoveItem[].class));
  }

  @Override
  public void write(String id, List<MoveItem> items) {
    take("write", Map.of("id", id, "items", items));
  }

  @Override
  public List<Finding> survey(String id, List<MoveEntry> entries) {
    return List.of(
        Mapper.value(take("survey", Map.of("id", id, "entries", entries)), Finding[].class));
  }

  @Override
  public Move.Phase advance(Move move, Move.Phase expected) {
    return Move.Phase.valueOf(take("advance", Map.of("move", move, "expected", expected)).asText());
  }

  @Override
  public void remove(String id, List<MoveEntry> entries) {
    take("remove", Map.of("id", id, "entries", entries));
  }

  @Override
  public void release(String id) {
    take("release", Map.of("id", id));
  }

  @Override
  public BackupParticipant backups() {
    return new RemoteBackups(this::take);
  }

  private JsonNode take(String step, Map<String, Object> arguments) {
    String path =
        "%s/%s/%s".formatted(MoveParticipant.PATH, service.name().toLowerCase(Locale.ROOT), step);
    String subject =
        "run the step \"%s\" in %s at %s".formatted(step, service.service(), api.server());
    return patience
        .answered(() -> api.post(path, Mapper.valueToTree(arguments), subject))
        .path("result");
  }
}
