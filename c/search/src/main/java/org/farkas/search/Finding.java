package org.farkas.search;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.farkas.base.SourceSpan;
import org.farkas.source.entries.Preparation;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.NativeRun;

/**
 * Undefined behaviour or a failing assertion that an input within the declared contract reaches.
 *
 * @param kind stable name of the kind of behaviour
 * @param inputs that reach it, confirmed by the machine
 * @param run what the real program did on them, which undefined behaviour leaves open
 */
public record Finding(
    String kind, SourceSpan where, String message, InputVector inputs, NativeRun run) {
  public Finding {
    message = message.replaceAll(Preparation.STORAGE + "\\d+_", "");
  }

  /** The fault, whatever its inputs. */
  public String place() {
    return kind + "@" + where;
  }

  /** One finding for each fault: the first, unless a later one builds its state by calls. */
  public static List<Finding> distinct(List<Finding> findings) {
    Map<String, Finding> best = new LinkedHashMap<>();
    for (Finding each : findings) {
      best.merge(
          each.place(), each, (first, later) -> later.built() && !first.built() ? later : first);
    }
    return List.copyOf(best.values());
  }

  private boolean built() {
    return inputs.kind().isPrepared();
  }
}
