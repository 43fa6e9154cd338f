package org.farkas.strategy.repeat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.farkas.search.shrink.Renumbering;
import org.farkas.testcase.InputLayout;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.ObjectValue;
import org.farkas.testcase.StubCall;
import org.farkas.testcase.calls.Repetitions;
import org.jspecify.annotations.NullMarked;

/**
 * The inputs of repeated calls, except for how often each step calls.
 *
 * @param arguments inputs whose stub plan is ignored
 * @param answers what each stub answers throughout a step
 */
@NullMarked
record Steps(InputVector arguments, List<Answer> answers) {
  /**
   * One planned call of a confirmed test, as the answer of a stub in a step.
   *
   * @param perCall how often one call of the function calls the stub
   */
  record Answer(int step, InputVector test, StubCall call, int perCall) {
    Stream<Integer> objects() {
      return Stream.concat(call.result().stream(), call.outputs().values().stream());
    }
  }

  /** The inputs. All planned calls of one answer share its objects. */
  InputVector times(List<Integer> times) {
    InputLayout layout = arguments.layout();
    List<InputObject> objects = new ArrayList<>();
    List<ObjectValue> values =
        new ArrayList<>(arguments.values().subList(0, layout.objects().size()));
    List<StubCall> plan = new ArrayList<>();
    Map<String, Integer> planned = new HashMap<>();
    for (Answer answer : answers.stream().filter(each -> times.get(each.step()) > 0).toList()) {
      Map<Integer, Integer> ids = new HashMap<>();
      answer
          .objects()
          .forEach(
              id -> {
                InputObject object = answer.test().object(id);
                ids.put(id, values.size());
                objects.add(
                    new InputObject(
                        values.size(),
                        object.origin(),
                        object.name() + " in step " + (answer.step() + 1),
                        object.elementType(),
                        object.count(),
                        object.guessedCount(),
                        object.terminated(),
                        object.terminatorGuessed(),
                        List.of()));
                values.add(answer.test().values().get(id));
              });
      StubCall call = new Renumbering(ids).of(answer.call());
      for (int i = 0; i < times.get(answer.step()) * answer.perCall(); i++) {
        plan.add(
            new StubCall(
                call.function(),
                planned.merge(call.function(), 1, Integer::sum) - 1,
                call.result(),
                call.outputs()));
      }
    }
    return Repetitions.with(new InputVector(layout, objects, values, plan, List.of()), times);
  }
}
