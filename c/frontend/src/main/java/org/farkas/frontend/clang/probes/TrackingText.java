package org.farkas.frontend.clang.probes;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Collects the statements that track the variables of one function, and inserts them. */
@NullMarked
final class TrackingText {
  private final StringBuilder entry = new StringBuilder();
  private final Map<Event, StringBuilder> after = new LinkedHashMap<>();
  private final Map<Event, String> addresses = new HashMap<>();
  private final Map<Branch, BranchText> branches = new LinkedHashMap<>();
  private final ProbeMarks marks;

  private record BranchText(StringBuilder before, List<StringBuilder> byOutcome) {}

  TrackingText(ProbeMarks marks) {
    this.marks = marks;
  }

  /** Declares a variable for the whole function, and returns its name. */
  String declare(String type) {
    String name = marks.temporary();
    entry.append("%s %s = 0; ".formatted(type, name));
    return name;
  }

  void atEntry(String statements) {
    entry.append(statements);
  }

  void after(Event event, String statements) {
    after.computeIfAbsent(event, _ -> new StringBuilder()).append(statements);
  }

  void before(Branch branch, String statements) {
    of(branch).before().append(statements);
  }

  void after(Branch branch, int outcome, String statements) {
    of(branch).byOutcome().get(outcome).append(statements);
  }

  private BranchText of(Branch branch) {
    return branches.computeIfAbsent(
        branch,
        _ ->
            new BranchText(
                new StringBuilder(),
                Stream.generate(StringBuilder::new).limit(branch.outcomes()).toList()));
  }

  /** The name of a {@code char *} that holds the written address after the write. */
  String address(Event.PointerWrite write) {
    return addresses.computeIfAbsent(
        write,
        _ -> {
          String address = declare("char *");
          String typed = marks.temporary();
          marks.wrap(
              write.lvalue(),
              "(*({ __auto_type %s = &(".formatted(typed),
              "); %s = (char *)%s; %s; }))".formatted(address, typed, typed));
          return address;
        });
  }

  void insert(Stretch body) {
    if (!entry.isEmpty()) {
      marks.wrap(body, "{ " + entry, " }");
    }
    branches.forEach(
        (branch, text) ->
            branch.instrument(
                marks,
                text.before().toString(),
                text.byOutcome().stream().map(StringBuilder::toString).toList()));
    after.forEach(
        (event, statements) -> {
          if (!(event instanceof Event.Declaration declaration)) {
            marks.after(event.stretch(), "", statements.toString());
          } else if (declaration.inferred()) {
            marks.wrap(event.stretch(), "(({ %s(void)0; }), ".formatted(statements), ")");
          } else {
            // One more declarator fits every initialiser, and the header of a for loop too.
            marks.wrap(
                event.stretch(),
                "",
                ", *%s = ({ %s(void *)0; })".formatted(marks.temporary(), statements));
          }
        });
  }
}
