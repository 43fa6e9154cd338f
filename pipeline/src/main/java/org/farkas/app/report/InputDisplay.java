package org.farkas.app.report;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.farkas.base.Reachable;
import org.farkas.report.coverage.TestCase;
import org.jspecify.annotations.NullMarked;

/**
 * Shortens the inputs of a C test, as {@code result.json} lists them: leaves out objects that no
 * input points to, and folds runs of equal elements. The object of a pointer {@code p} is named
 * {@code *p}, and its parts {@code p[0]} or {@code p->m}.
 */
@NullMarked
final class InputDisplay {
  private static final Pattern INTO = Pattern.compile("object (.*?)(?: [+-] \\d+ bytes)?");
  private static final Pattern NO_OBJECT = Pattern.compile("NULL|(?:function|variable) .*");
  private static final Pattern LAST_INDEX = Pattern.compile("(.*)\\[(\\d{1,9})](.*)");

  /** With {@code --calls}, a path starts with the number of its call. */
  private static final String CALL = "((?:call \\d+: )?)";

  private static final Pattern START = Pattern.compile("^" + CALL);
  private static final Pattern POINTEE = Pattern.compile("^" + CALL + "\\*");
  private static final Pattern OWN_OBJECT = Pattern.compile("^object " + CALL + "\\*");
  private static final String REST = ", the rest";

  /** The owner of parameters, variables and whatever else is always shown. */
  private static final String ROOT = "";

  /** The values of the pointers, by path. */
  private final Map<String, String> pointers = new HashMap<>();

  private InputDisplay(List<TestCase.Input> inputs) {
    for (TestCase.Input each : inputs) {
      if (INTO.matcher(each.value()).matches() || NO_OBJECT.matcher(each.value()).matches()) {
        pointers.put(each.path(), each.value());
      }
    }
  }

  static List<TestCase.Input> of(List<TestCase.Input> inputs) {
    List<TestCase.Input> shown = new InputDisplay(inputs).reachable(inputs);
    int before;
    do {
      before = shown.size();
      shown = folded(shown);
    } while (shown.size() < before);
    return shown;
  }

  private List<TestCase.Input> reachable(List<TestCase.Input> inputs) {
    Map<String, List<TestCase.Input>> parts = new HashMap<>();
    inputs.forEach(
        each -> parts.computeIfAbsent(owner(each.path()), _ -> new ArrayList<>()).add(each));
    Set<String> reached =
        Reachable.fromAll(
            List.of(ROOT),
            object ->
                parts.getOrDefault(object, List.of()).stream()
                    .map(each -> INTO.matcher(each.value()))
                    .filter(Matcher::matches)
                    .map(into -> into.group(1)));
    // The parts of its own object already show that a pointer is not NULL.
    return inputs.stream()
        .filter(each -> reached.contains(owner(each.path())))
        .filter(
            each -> !(pointsToOwnObject(each.path()) && parts.containsKey(objectOf(each.path()))))
        .map(each -> new TestCase.Input(each.path(), value(each)))
        .toList();
  }

  private String value(TestCase.Input input) {
    if (pointsToOwnObject(input.path())) {
      return "not NULL";
    }
    String other = OWN_OBJECT.matcher(input.value()).replaceFirst("$1");
    return !other.equals(input.value()) && pointsToOwnObject(other) ? other : input.value();
  }

  private boolean pointsToOwnObject(String path) {
    return pointers.containsKey(path) && ("object " + objectOf(path)).equals(pointers.get(path));
  }

  private static String objectOf(String pointer) {
    return START.matcher(pointer).replaceFirst("$1*");
  }

  /** The name of the object that holds an input: that of the last pointer on its path. */
  private String owner(String path) {
    String whole = path.endsWith(REST) ? path.substring(0, path.length() - REST.length()) : path;
    String pointer = POINTEE.matcher(whole).replaceFirst("$1");
    if (!pointer.equals(whole) && isPointer(pointer)) {
      return whole;
    }
    for (int end = whole.length() - 1; end > 0; end--) {
      if ((whole.startsWith("[", end) || whole.startsWith("->", end))
          && isPointer(whole.substring(0, end))) {
        return objectOf(whole.substring(0, end));
      }
    }
    return ROOT;
  }

  /** A pointer may also point into a larger object, which is named by a cast: {@code ((T *)p)}. */
  private boolean isPointer(String path) {
    return pointers.containsKey(path)
        || (path.startsWith("((")
            && path.endsWith(")")
            && path.contains("*)")
            && pointers.containsKey(path.substring(path.indexOf("*)") + 2, path.length() - 1)));
  }

  /** Equal elements from index {@code first} on, shown at {@code position}. */
  private record Run(int position, int first) {}

  /** Joins equal inputs whose paths differ only by a consecutive last index. */
  private static List<TestCase.Input> folded(List<TestCase.Input> inputs) {
    List<TestCase.Input> result = new ArrayList<>();
    Map<TestCase.Input, Run> continuedBy = new HashMap<>();
    for (TestCase.Input each : inputs) {
      Matcher element = LAST_INDEX.matcher(each.path());
      if (!element.matches()) {
        result.add(each);
        continue;
      }
      int index = Integer.parseInt(element.group(2));
      Run run = continuedBy.remove(each);
      if (run == null) {
        run = new Run(result.size(), index);
        result.add(each);
      } else {
        result.set(run.position(), at(element, run.first() + ".." + index, each.value()));
      }
      continuedBy.put(at(element, String.valueOf(index + 1), each.value()), run);
    }
    return result;
  }

  private static TestCase.Input at(Matcher element, String index, String value) {
    return new TestCase.Input(element.group(1) + "[" + index + "]" + element.group(3), value);
  }
}
