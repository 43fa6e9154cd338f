import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.PriorityQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The overheads of a campaign in seconds, and what they predict for a large cluster.
 *
 * @param preparing the driver's work for one module before its task starts
 * @param perTask what an executor needs beyond the time of a local run
 * @param storingPerFile the driver's work for each file of a result
 * @param perCampaign starting Spark and its executors, the reports, and the end
 */
@NullMarked
record CampaignModel(double preparing, double perTask, double storingPerFile, double perCampaign) {
  /**
   * A module.
   *
   * @param reading its time in the first round; zero if there is none
   * @param seconds its time in a local run on one processor, which includes reading
   * @param files of its result
   */
  record Work(double reading, double seconds, double files) {}

  /**
   * The modules of a run that {@code benchmarks/library} has kept.
   *
   * @throws IOException if the folder holds no such run
   */
  static List<Work> storedRun(Path folder) throws IOException {
    Path log = folder.resolve(Library.LOG);
    List<RunLog.Module> modules = Files.exists(log) ? RunLog.read(log).modules() : List.of();
    if (modules.isEmpty()) {
      throw new IOException(log + " is no log of a project run with --verbose");
    }
    for (int i = 1; i < modules.size(); i++) {
      RunLog.Module before = modules.get(i - 1);
      if (modules.get(i).start() + 0.01 < before.start() + before.seconds()) {
        throw new IOException("the modules in " + log + " overlap; the run needs --jobs 1");
      }
    }
    double files = (double) filesIn(folder.resolve(Library.OUT)) / modules.size();
    return modules.stream().map(it -> new Work(it.reading(), it.seconds(), files)).toList();
  }

  static long filesIn(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(Files::isRegularFile).count();
    }
  }

  /** The efficiency and the wall time of so many modules, which repeat the given ones. */
  String efficiency(List<Work> sample, int modules, int executors) {
    List<Work> all =
        IntStream.range(0, modules)
            .mapToObj(i -> sample.get(i % sample.size()))
            .sorted(Comparator.comparingDouble(each -> -each.seconds()))
            .toList();
    List<Double> read =
        ends(all.stream().map(Work::reading).filter(time -> time > 0).toList(), executors);
    List<Double> searched = ends(all.stream().map(Work::seconds).toList(), executors);
    // The driver stores one result after the other, while executors go on.
    double stored = 0;
    for (int i :
        IntStream.range(0, modules).boxed().sorted(Comparator.comparing(searched::get)).toList()) {
      stored = Math.max(stored, searched.get(i)) + storingPerFile * all.get(i).files();
    }
    double wall = perCampaign + modules * preparing + read.stream().reduce(0.0, Math::max) + stored;
    double work = all.stream().mapToDouble(Work::seconds).sum();
    return String.format(
        Locale.ROOT, "%.1f %% in %.0f min", 100 * work / executors / wall, wall / 60);
  }

  /** When the tasks of a round end. Each goes to the executor that is free first. */
  private List<Double> ends(List<Double> times, int executors) {
    PriorityQueue<Double> free = new PriorityQueue<>(Collections.nCopies(executors, 0.0));
    List<Double> ends = new ArrayList<>();
    for (double time : times) {
      ends.add(free.remove() + time + perTask);
      free.add(ends.getLast());
    }
    return ends;
  }
}
