package io.clusterapi.model.schema;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Collects the first errors, and counts the others. If there are others, the last element is an
 * error of the type {@link FieldError.Type#OMITTED}, so no filter can take the list for complete.
 */
public final class FieldErrors extends AbstractList<FieldError> {
  public static final int MOST = 100;

  private final List<FieldError> first = new ArrayList<>();
  private final int most;
  private long omitted;

  public FieldErrors() {
    this(MOST);
  }

  public FieldErrors(int most) {
    this.most = most;
  }

  @Override
  public boolean add(FieldError error) {
    if (error.type() == FieldError.Type.OMITTED) {
      omitted += error.omittedCount();
    } else {
      report(() -> error);
    }
    return true;
  }

  /** Creates the error only if it is among the first. */
  void report(Supplier<FieldError> error) {
    if (first.size() < most) {
      first.add(error.get());
    } else {
      omitted++;
    }
  }

  public void hideValues() {
    first.replaceAll(FieldError::withoutValue);
  }

  /** The number of all errors, with the omitted ones. */
  public long count() {
    return first.size() + omitted;
  }

  @Override
  public FieldError get(int index) {
    return index == first.size() && omitted > 0 ? FieldError.omitted(omitted) : first.get(index);
  }

  @Override
  public int size() {
    return first.size() + (omitted > 0 ? 1 : 0);
  }
}
