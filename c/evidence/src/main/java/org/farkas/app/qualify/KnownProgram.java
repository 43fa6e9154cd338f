package org.farkas.app.qualify;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.farkas.base.Resources;
import org.farkas.job.output.ResultFolders;
import org.jspecify.annotations.NullMarked;

/**
 * A C file whose comments state its verdicts, as {@code expect SUBJECT: VERDICT}.
 *
 * @param module its name without {@code .c}
 */
@NullMarked
record KnownProgram(String module, String text) {
  static final String MODEL = "model";
  static final String CONTROLS = "controls";
  static final String BOARD = "board";

  private static final Pattern STATEMENT =
      Pattern.compile("(?m)^.\\* (?:topic: (.+)|expect (.+): (\\w+)(?: \\*/)?)$");

  /**
   * A known verdict.
   *
   * @param subject a target, a row of a decision or a finding
   */
  record Expectation(String topic, String subject, String verdict) {}

  /** The programs that come with Farkas. */
  static List<KnownProgram> shipped(boolean onBoard) {
    return Stream.of("verdicts", "pairs", "wrapping", MODEL, CONTROLS, BOARD)
        .filter(module -> onBoard || !module.equals(BOARD))
        .map(module -> new KnownProgram(module, resource(module + ".c")))
        .toList();
  }

  static String resource(String name) {
    return Resources.text(KnownProgram.class, name);
  }

  String file() {
    return module + ".c";
  }

  /** The folder of its results, from the output folder. */
  String folder() {
    return ResultFolders.MODULES + "/" + module;
  }

  List<Expectation> expectations() {
    List<Expectation> all = new ArrayList<>();
    String topic = "";
    for (Matcher line = STATEMENT.matcher(text); line.find(); ) {
      if (line.group(1) != null) {
        topic = line.group(1);
      } else {
        all.add(new Expectation(topic, line.group(2), line.group(3)));
      }
    }
    return all;
  }
}
