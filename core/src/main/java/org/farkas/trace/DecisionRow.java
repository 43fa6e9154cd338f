package org.farkas.trace;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.RandomAccess;

/**
 * One complete evaluation of a decision.
 *
 * @param decision the decision's number
 * @param values one per condition, in the order of {@code Decision.conditions}
 * @param outcome of the decision
 */
public record DecisionRow(int decision, List<ConditionValue> values, boolean outcome) {
  public DecisionRow {
    values = values instanceof Values ? values : new Values(values);
  }

  /** Keeps its hash, because each row of each test is looked up several times. */
  private static final class Values extends AbstractList<ConditionValue> implements RandomAccess {
    private final ConditionValue[] values;
    private final int hash;

    Values(List<ConditionValue> given) {
      this.values = given.toArray(new ConditionValue[0]);
      this.hash = Arrays.hashCode(values);
    }

    @Override
    public ConditionValue get(int index) {
      return values[index];
    }

    @Override
    public int size() {
      return values.length;
    }

    @Override
    public int hashCode() {
      return hash;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Values list
          ? Arrays.equals(values, list.values)
          : super.equals(other);
    }
  }

  /** The values as a word such as {@code TF-}. */
  public String pattern() {
    StringBuilder text = new StringBuilder();
    values.forEach(value -> text.append(value.symbol()));
    return text.toString();
  }
}
