import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The times in what {@code farkas generate --verbose} has written. Stored results hold none. */
@NullMarked
record RunLog(List<Line> lines) {
  private static final Pattern LINE = Pattern.compile("farkas: debug: ([\\d.]+) \\[[^]]*] (\\S.*)");

  /** A message, with the seconds since the start of the run. */
  record Line(double seconds, String text) {}

  /** A module of a local run, with the seconds for reading it and for all its work. */
  record Module(String file, double start, double reading, double seconds) {}

  static RunLog read(Path file) throws IOException {
    try (Stream<String> all = Files.lines(file, StandardCharsets.ISO_8859_1)) {
      return new RunLog(
          all.map(LINE::matcher)
              .filter(Matcher::matches)
              .map(each -> new Line(Double.parseDouble(each.group(1)), each.group(2)))
              .toList());
    }
  }

  /** The time of the first message that matches a pattern. */
  Optional<Double> first(String pattern) {
    return matching(pattern).stream().findFirst().map(Line::seconds);
  }

  List<Line> matching(String pattern) {
    Pattern wanted = Pattern.compile(pattern);
    return lines.stream().filter(each -> wanted.matcher(each.text()).matches()).toList();
  }

  /** The modules that were opened and finished. Their times overlap unless the run had one job. */
  List<Module> modules() {
    Map<String, Double> times = new HashMap<>();
    List<Module> modules = new ArrayList<>();
    for (Line line : matching("(opening|opened|finished) .*")) {
      times.put(line.text(), line.seconds());
      String file = line.text().substring(line.text().indexOf(' ') + 1);
      Double start = times.get("opening " + file);
      Double opened = times.get("opened " + file);
      if (line.text().startsWith("finished") && start != null && opened != null) {
        modules.add(new Module(file, start, opened - start, line.seconds() - start));
      }
    }
    return modules;
  }
}
