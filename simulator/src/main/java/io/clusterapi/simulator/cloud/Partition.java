package io.clusterapi.simulator.cloud;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The resources of one type in one scope, in the order they were created, and which of them mention
 * an id. A thousand clusters have some four thousand route tables, and each asks for its own a
 * dozen times while it is made.
 */
final class Partition {
  /** After so many walks over all resources, they stay in memory. A start has a few. */
  private static final int RARE_WALKS = 16;

  private final WarmResources warm;
  private final Map<String, Slot> byId = new HashMap<>();
  private final List<Slot> oldestFirst = new ArrayList<>();

  /** By the hash of a text, which takes a third of the text's memory. Each list is oldest first. */
  private final Map<Long, List<Slot>> mentions = new HashMap<>();

  private int walks;

  Partition(WarmResources warm) {
    this.warm = warm;
  }

  List<Slot> slots() {
    return oldestFirst;
  }

  Resource get(String id) {
    Slot slot = byId.get(id);
    return slot == null ? null : warm.read(slot);
  }

  List<Resource> all() {
    if (walks < RARE_WALKS) {
      walks++;
    } else {
      oldestFirst.forEach(slot -> slot.pinned = true);
    }
    return read(oldestFirst);
  }

  List<Resource> after(long sequence, int most) {
    int place = search(oldestFirst, sequence);
    int from = place < 0 ? -place - 1 : place + 1;
    return read(oldestFirst.subList(from, (int) Math.min(oldestFirst.size(), (long) from + most)));
  }

  private List<Resource> read(List<Slot> slots) {
    return slots.stream().map(warm::read).toList();
  }

  /** The resource stays in memory until it is {@link #stored}. */
  void put(Resource resource) {
    Slot slot = byId.get(resource.id());
    if (slot != null && slot.sequence == resource.sequence()) {
      slot.terms = indexedTerms(slot);
    } else {
      remove(resource.id());
      slot = new Slot(resource.id(), resource.sequence());
      slot.terms = new HashSet<>();
      byId.put(slot.id, slot);
      insert(oldestFirst, slot);
    }
    slot.resource = resource;
    slot.length = 0;
    index(slot);
  }

  /** The journal has the resource now, or its deletion. */
  void stored(String id, long offset, int length) {
    Slot slot = byId.get(id);
    if (slot != null) {
      // A transaction may have completed a new document after it put it.
      index(slot);
      slot.terms = null;
      warm.stored(slot, offset, length);
    }
  }

  private void index(Slot slot) {
    Set<String> gone = slot.terms;
    slot.terms = terms(slot.resource);
    for (String term : slot.terms) {
      if (!gone.remove(term)) {
        mention(term, slot);
      }
    }
    forget(gone, slot);
  }

  private Set<String> indexedTerms(Slot slot) {
    return slot.terms == null ? terms(warm.read(slot)) : slot.terms;
  }

  void remove(String id) {
    Slot slot = byId.remove(id);
    if (slot != null) {
      forget(indexedTerms(slot), slot);
      oldestFirst.remove(search(oldestFirst, slot.sequence));
      slot.resource = null;
    }
  }

  // Most texts have one resource, and a fixed list of one is the smallest.
  private void mention(String term, Slot slot) {
    mentions.merge(
        hash(term),
        List.of(slot),
        (others, _) -> insert(others.size() == 1 ? new ArrayList<>(others) : others, slot));
  }

  private void forget(Set<String> terms, Slot slot) {
    for (String term : terms) {
      mentions.computeIfPresent(
          hash(term),
          (_, slots) -> {
            if (slots.size() == 1) {
              return null;
            }
            slots.remove(search(slots, slot.sequence));
            return slots;
          });
    }
  }

  private static List<Slot> insert(List<Slot> slots, Slot slot) {
    int place = search(slots, slot.sequence);
    slots.add(place < 0 ? -place - 1 : place, slot);
    return slots;
  }

  /** Answers as {@link java.util.Collections#binarySearch} does. */
  private static int search(List<Slot> slots, long sequence) {
    int low = 0;
    int high = slots.size() - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      long found = slots.get(middle).sequence;
      if (found == sequence) {
        return middle;
      } else if (found < sequence) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return -low - 1;
  }

  private List<Slot> candidates(String text) {
    return isId(text) ? mentions.getOrDefault(hash(text), List.of()) : oldestFirst;
  }

  int countMentioning(String text) {
    return candidates(text).size();
  }

  /** See {@link View#mentioning}. */
  List<Resource> mentioning(List<String> texts) {
    List<List<Slot>> lists = new ArrayList<>();
    texts.stream().filter(Partition::isId).forEach(text -> lists.add(candidates(text)));
    if (lists.isEmpty()) {
      return all();
    }
    lists.sort((a, b) -> a.size() - b.size());
    List<Slot> found = new ArrayList<>(lists.getFirst());
    for (List<Slot> other : lists.subList(1, lists.size())) {
      found.removeIf(slot -> search(other, slot.sequence) < 0);
    }
    return read(found);
  }

  /** Whether {@link #mentioning} would answer with the resource. */
  static boolean mentions(Resource resource, List<String> texts) {
    return texts.stream().filter(Partition::isId).allMatch(terms(resource)::contains);
  }

  private static Set<String> terms(Resource resource) {
    Set<String> terms = new HashSet<>();
    collect(resource.shown(), terms);
    collect(resource.hidden(), terms);
    return terms;
  }

  private static void collect(JsonNode node, Set<String> terms) {
    if (!node.isTextual()) {
      node.forEach(child -> collect(child, terms));
    } else if (isId(node.textValue())) {
      terms.add(node.textValue());
    }
  }

  /** IDs, ARNs, UIDs, addresses and most names have a dash or a dot. Times are left out. */
  static boolean isId(String text) {
    int length = text.length();
    return length >= 7
        && length <= 200
        && (text.indexOf('-') >= 0 || text.indexOf('.') >= 0)
        && !(length >= 20 && text.charAt(10) == 'T' && text.charAt(13) == ':');
  }

  /** FNV-1a. Two of a million texts share a hash in one of 30 million runs. */
  private static long hash(String text) {
    long hash = 0xcbf29ce484222325L;
    for (int i = 0; i < text.length(); i++) {
      hash = (hash ^ text.charAt(i)) * 0x100000001b3L;
    }
    return hash;
  }
}
