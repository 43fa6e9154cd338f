package org.farkas.emit.cpp.values;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.farkas.emit.request.SkippedBytes;
import org.farkas.plan.CppCheck;
import org.farkas.source.CType;
import org.farkas.source.CppEntry;
import org.farkas.source.constants.ValueSlot;
import org.farkas.source.tree.Expression;
import org.farkas.source.tree.Expression.Call;
import org.farkas.source.tree.Expression.Member;
import org.farkas.source.tree.Expression.Text;
import org.farkas.testcase.ObjectValue;

/**
 * The checks of the {@link CppEntry.View views} in what an entry has returned.
 *
 * @param outcome the type of that
 * @param slots tells where the source keeps the value of a path
 */
public record ViewChecks(
    CType.Record outcome,
    ObjectValue returned,
    SkippedBytes.Mask skipped,
    CppObjects objects,
    Function<Expression, ValueSlot> slots) {

  /** Of the views of the value that an expression names. */
  public List<CppCheck> of(List<CppEntry.View> views, Expression value) {
    List<CppCheck> checks = new ArrayList<>();
    Set<String> unknown = new HashSet<>();
    for (CppEntry.View view : views) {
      CType.Field field = member(view.member());
      if (!view.guard().isEmpty()
          && (unknown.contains(view.guard()) || number(view.guard()) <= view.index())) {
        continue;
      }
      Expression path = view.path().replace(CppEntry.View.WHOLE, value);
      List<CppValues.Leaf> all =
          CppValues.leaves(path, field.type(), field.offsetBits(), slots.apply(path));
      boolean known = all.stream().noneMatch(each -> each.skipped(skipped));
      if (!known) {
        unknown.add(view.member());
      }
      if (!(field.type() instanceof CType.Array)) {
        all.forEach(each -> checks.add(objects.expectation(each, returned, skipped)));
      } else if (known) {
        long size = number(view.guard());
        if (size <= field.type().sizeBytes()) {
          checks.removeIf(each -> each.value().equals(path.call("size")));
        }
        checks.add(text(path, field, size));
      }
    }
    return checks;
  }

  private CppCheck text(Expression path, CType.Field field, long size) {
    int start = (int) (field.offsetBits() / Byte.SIZE);
    int length = (int) Math.min(size, field.type().sizeBytes());
    return new CppCheck(
        length < size
            ? new Call(new Member(path, "substr"), List.of(new Text("0, " + length)))
            : path,
        CppCheck.Kind.EQ,
        CppValues.string(Arrays.copyOfRange(returned.bytes(), start, start + length)));
  }

  /** The value of a member that is an integer. */
  public long number(String member) {
    CType.Field field = member(member);
    return returned.bits(field.offsetBits(), (int) field.type().sizeBytes() * Byte.SIZE);
  }

  public CType.Field member(String name) {
    return outcome.fields().stream()
        .filter(each -> each.name().equals(name))
        .findFirst()
        .orElseThrow();
  }
}
