package org.farkas.cli;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.farkas.app.certify.CertifyOptions;
import org.farkas.app.certify.CertifyResult;
import org.farkas.app.report.ReportJob;
import org.farkas.job.ExitStatus;
import org.farkas.job.options.Values;
import org.farkas.model.Assumption;
import org.farkas.report.console.Phrases;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code farkas certify}. */
@Command(
    name = "certify",
    description = {
      "Checks the certificates of infeasible targets, or of farkas diff: rebuilds every query from"
          + " the source and runs a solver on it."
    },
    customSynopsis = "farkas certify [OPTION]... FOLDER")
final class CertifyCommand extends Subcommand {

  @Parameters(
      paramLabel = "FOLDER",
      defaultValue = "farkas-out",
      description =
          "The output folder (default: farkas-out), or the folder of one function or class in it.")
  String folder;

  @Option(
      names = "--solver",
      paramLabel = "SOLVER",
      description =
          "z3, bitwuzla, or a program that takes the path of an SMT-LIB 2 script and prints sat,"
              + " unsat or unknown (default: z3, plus bitwuzla if z3 helped to find the proof or"
              + " has no answer).")
  String solver;

  @Option(
      names = "--export",
      paramLabel = "FOLDER",
      description = "Also write the unsatisfiable queries to FOLDER as SMT-LIB 2 scripts.")
  String export;

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      defaultValue = "2m",
      converter = Durations.class,
      description = "Time limit for each certificate (default: 2m).")
  long timeoutMillis;

  @Option(
      names = "--trust-flags",
      description =
          "Pass all flags recorded in the certificates to clang, including those that can load code"
              + " or write files (-Xclang, -fplugin, @FILE).")
  boolean trustFlags;

  CertifyCommand(Session session) {
    super(session);
  }

  @Override
  ExitStatus call() {
    CertifyResult result =
        Certification.run(
            new CertifyOptions(
                Values.path(folder),
                Optional.ofNullable(solver),
                Optional.ofNullable(export).map(Values::path),
                timeoutMillis,
                trustFlags),
            session);
    session.console().print(text(result));
    if (session.budget().cancelled()) {
      return ExitStatus.INTERRUPTED;
    }
    if (result.anyRefused()) {
      return ExitStatus.USER;
    }
    boolean all = result.confirmed() == result.items().size() && result.uncertified().isEmpty();
    return all ? ExitStatus.DECIDED : ExitStatus.OPEN;
  }

  /** For {@code farkas check}: shows the results of the last run that have a rejected proof. */
  static ExitStatus ofProject(Session session, Path out) {
    ExitStatus status = ExitStatus.DECIDED;
    for (Path unit : ReportJob.unitsWithProofs(out, ResultArguments.languages(session, false))) {
      CertifyResult result =
          Certification.run(
              new CertifyOptions(
                  unit, Optional.empty(), Optional.empty(), ResultArguments.CERTIFY_MILLIS, false),
              session);
      if (result.confirmed() < result.items().size() || !result.uncertified().isEmpty()) {
        session.console().print(new CertifyCommand(session).text(result));
        session
            .console()
            .note(
                "exit code 1, because a proof in %s is rejected. Delete its module.json to prove it again."
                    .formatted(unit));
        status = ExitStatus.OPEN;
      }
    }
    return session.budget().cancelled() ? ExitStatus.INTERRUPTED : status;
  }

  private String text(CertifyResult result) {
    StringBuilder text = new StringBuilder();
    List<Assumption> shared = sharedAssumptions(result);
    for (CertifyResult.Item item : result.items()) {
      String name = item.unit() + "/" + item.id();
      switch (item.verdict()) {
        case CertifyResult.Confirmed confirmed -> {
          text.append(
              "%s: confirmed by %s, %s\n"
                  .formatted(
                      name,
                      confirmed.solver(),
                      Phrases.count(confirmed.questions(), "query", "queries")));
          confirmed.claims().forEach(claim -> text.append(line(claim)));
          text.append(
              assumptionLines(
                  "also assumes ",
                  confirmed.assumptions().stream()
                      .filter(each -> !shared.contains(each))
                      .toList()));
          if (confirmed.conditional()) {
            text.append(
                "  warning: ordinary callees, interrupts or callers can break these assumptions;"
                    + " run 'farkas generate' to check the proof without them\n");
          }
        }
        case CertifyResult.NotConfirmed not -> {
          text.append(name).append(": not confirmed\n");
          for (CertifyResult.Missing missing : not.missing()) {
            text.append(line(missing.claim())).append("    ").append(missing.why()).append('\n');
          }
          if (!not.claims().isEmpty()) {
            text.append(
                "  (%s of it confirmed)\n".formatted(Phrases.count(not.claims().size(), "claim")));
          }
        }
        case CertifyResult.Refused refused ->
            text.append(name).append(": refused: ").append(refused.why()).append('\n');
      }
    }
    if (!shared.isEmpty()) {
      text.append("All confirmed certificates assume:\n").append(assumptionLines("", shared));
    }
    result
        .uncertified()
        .forEach(
            each ->
                text.append(each)
                    .append(" is marked infeasible, but no certificate matches its assumptions\n"));
    text.append(
        "%d of %s confirmed\n"
            .formatted(result.confirmed(), Phrases.count(result.items().size(), "certificate")));
    return text.toString();
  }

  private static List<Assumption> sharedAssumptions(CertifyResult result) {
    List<List<Assumption>> proofs = new ArrayList<>();
    for (CertifyResult.Item item : result.items()) {
      if (item.verdict() instanceof CertifyResult.Confirmed confirmed) {
        proofs.add(confirmed.assumptions());
      }
    }
    return Assumption.shared(proofs);
  }

  private String assumptionLines(String prefix, List<Assumption> assumptions) {
    return assumptions.stream()
        .map(each -> session.console().style().wrap(prefix + each.shown(), "  ", "      "))
        .distinct()
        .collect(Collectors.joining());
  }

  private static String line(CertifyResult.Claim claim) {
    return "  %s: `%s` %s\n".formatted(claim.where(), claim.text(), claim.outcome());
  }
}
