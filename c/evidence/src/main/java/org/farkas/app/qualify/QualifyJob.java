package org.farkas.app.qualify;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.farkas.app.ScratchFolder;
import org.farkas.app.certify.CertifyResult;
import org.farkas.base.json.RecordJson;
import org.farkas.job.Installation;
import org.farkas.job.UserInterface;
import org.farkas.job.board.Board;
import org.farkas.job.board.StoredTraces;
import org.farkas.job.output.OutputFile;
import org.farkas.job.output.OutputFolder;
import org.farkas.report.BoardRun;
import org.farkas.report.Qualification;
import org.farkas.report.Qualification.Check;
import org.farkas.report.coverage.Evidence;
import org.farkas.report.json.ResultJson;
import org.jspecify.annotations.NullMarked;

/**
 * Generates tests for the known programs in a scratch folder, checks the proofs and runs the tests.
 */
@NullMarked
public final class QualifyJob {
  private final Commands commands;
  private final Optional<Board> board;
  private final List<String> flags;
  private final UserInterface user;

  /** The commands under test. They are the user's commands, so that the same code runs. */
  public interface Commands {
    void generate(Path project, Path out, List<String> flags);

    CertifyResult certify(Path results);

    /** Runs the suites, and on a board also measures their coverage. */
    BoardRun run(Path out);
  }

  /**
   * Creates a job.
   *
   * @param board empty for this machine
   * @param clangFlags for the generation of tests, after those of the board
   */
  public QualifyJob(
      Commands commands, Optional<Board> board, List<String> clangFlags, UserInterface user) {
    this.commands = commands;
    this.board = board;
    this.flags =
        Stream.concat(board.stream().flatMap(it -> it.targetFlags().stream()), clangFlags.stream())
            .toList();
    this.user = user;
  }

  public Qualification run() {
    try (ScratchFolder scratch = ScratchFolder.create()) {
      return run(new OutputFolder(scratch.path().resolve("programs"), "", true));
    }
  }

  private Qualification run(OutputFolder project) {
    List<KnownProgram> programs = KnownProgram.shipped(board.isPresent());
    SortedMap<String, String> texts = new TreeMap<>();
    programs.forEach(each -> texts.put(each.file(), each.text()));
    texts.put("farkas.yaml", KnownProgram.resource("farkas.yaml"));
    texts.forEach((name, text) -> project.store(OutputFile.text(name, text, false)));

    user.status("", "generating tests for the known programs");
    Path out = project.path().resolve("out");
    commands.generate(project.path(), out, flags);
    Function<KnownProgram, JsonNode> result =
        program -> RecordJson.tree(out.resolve(program.folder()).resolve(ResultJson.FILE_NAME));
    List<Check> checks = new ArrayList<>();
    programs.forEach(each -> checks.addAll(VerdictChecks.of(each, result.apply(each))));
    boolean proves = checks.stream().anyMatch(it -> it.actual().equals(VerdictChecks.INFEASIBLE));

    user.status("", "checking the certificates");
    CertificateControls certificates = new CertificateControls(commands::certify, out, proves);
    checks.addAll(certificates.ofCertificates());
    String controls = KnownProgram.CONTROLS + ".c";
    String broken = KnownProgram.resource(controls).replace("#define BROKEN 0", "#define BROKEN 1");
    project.store(OutputFile.text(controls, broken, false));
    checks.add(certificates.ofChangedSource());

    user.status("", "running the tests");
    BoardRun run = commands.run(out);
    RunChecks runs = new RunChecks(run, StoredTraces.read(out, run), proves);
    programs.forEach(each -> checks.addAll(runs.of(new GeneratedTests(each, result.apply(each)))));

    Evidence.Tool tool = Installation.current();
    return new Qualification(
        Qualification.FORMAT,
        tool.version(),
        tool.build(),
        tool.date(),
        run.board(),
        run.compiler(),
        run.buildCommand(),
        run.runCommand(),
        flags,
        checks,
        texts);
  }
}
