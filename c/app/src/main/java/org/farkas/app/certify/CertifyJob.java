package org.farkas.app.certify;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.farkas.app.CheckedProgram;
import org.farkas.app.GeneratedFrom;
import org.farkas.app.ScratchFolder;
import org.farkas.app.SourceRequest;
import org.farkas.app.delivery.ModuleState;
import org.farkas.base.Budget;
import org.farkas.base.DiagnosticException;
import org.farkas.base.ProjectFiles;
import org.farkas.certificate.Certificate;
import org.farkas.certificate.CertificateBasis;
import org.farkas.certificate.json.CertificateDigest;
import org.farkas.certificate.json.CertificateReader;
import org.farkas.criteria.Criterion;
import org.farkas.criteria.catalog.Criteria;
import org.farkas.criteria.catalog.ProbeCriterion;
import org.farkas.frontend.clang.driver.HarmlessFlags;
import org.farkas.job.UserInterface;
import org.farkas.job.output.ResultFolders;
import org.farkas.model.Decision;
import org.farkas.proof.query.Outcome;
import org.farkas.report.json.ResultJson;
import org.farkas.report.json.ResultReader;
import org.farkas.report.json.StoredResult;
import org.farkas.source.CallCounts;
import org.farkas.source.CallSequence;
import org.farkas.source.EntryKind;
import org.farkas.source.entries.EntryRequest;
import org.farkas.source.entries.Preparations;
import org.farkas.source.language.Language;
import org.farkas.source.marks.MarkRequest;
import org.farkas.source.marks.Postcondition;

/** {@code farkas certify}: shows the claims of certificates again, from the source. */
public final class CertifyJob {
  private static final String FOLDER = "certificates";
  private static final String RESULT = ResultJson.FILE_NAME;

  private final CertifyOptions options;
  private final Function<SourceRequest, CheckedProgram> programs;
  private final UserInterface user;
  private final Budget budget;
  private final List<CertifyResult.Item> items = new ArrayList<>();
  private final List<String> uncertified = new ArrayList<>();
  private final List<ModuleVerdictCheck> moduleVerdicts = new ArrayList<>();

  public CertifyJob(
      CertifyOptions options,
      Function<SourceRequest, CheckedProgram> programs,
      UserInterface user,
      Budget budget) {
    this.options = options;
    this.programs = programs;
    this.user = user;
    this.budget = budget;
  }

  /** One certificate's file. */
  private record Stored(
      Path folder, Certificate certificate, CertificateBasis basis, boolean intact) {
    String unit() {
      return folder.getFileName().toString();
    }
  }

  /**
   * Checks all certificates in the folder.
   *
   * @param foreign whether a folder holds results of a language that has another checker
   */
  public CertifyResult run(Predicate<Path> foreign) {
    // Certificates with the same request share one program.
    Map<SourceRequest, List<Stored>> byProgram = new LinkedHashMap<>();
    List<Path> modules =
        ResultFolders.holding(options.folder(), ModuleState.FILE_NAME).stream()
            .filter(foreign.negate())
            .toList();
    Map<Path, List<Certificate>> byUnit = new HashMap<>();
    for (Path unit : units(modules).stream().filter(foreign.negate()).toList()) {
      Optional<StoredResult> result = ResultReader.read(unit);
      List<Certificate> beside = byUnit.computeIfAbsent(unit, _ -> new ArrayList<>());
      Optional<String> function =
          modules.isEmpty()
              ? result.flatMap(StoredResult::function)
              : Optional.of(unit.getFileName().toString());
      for (Path file : jsonFiles(unit.resolve(FOLDER))) {
        read(unit, file, function)
            .ifPresent(
                stored -> {
                  beside.add(stored.certificate());
                  request(stored)
                      .ifPresent(
                          request ->
                              byProgram
                                  .computeIfAbsent(request, _ -> new ArrayList<>())
                                  .add(stored));
                });
      }
      result
          .map(each -> StoredVerdicts.uncertified(each, beside))
          .orElse(List.of())
          .forEach(id -> uncertified.add(unit.getFileName() + ": " + id));
    }
    modules.forEach(
        module ->
            moduleVerdicts.add(ModuleVerdictCheck.of(module.toAbsolutePath().normalize(), byUnit)));
    try (ScratchFolder scratch = ScratchFolder.create()) {

      byProgram.forEach((request, certificates) -> check(request, certificates, scratch.path()));
    }
    moduleVerdicts.forEach(each -> uncertified.addAll(each.uncertified()));
    return new CertifyResult(items, uncertified);
  }

  /** The folders of units: the given one, or those in it. */
  private List<Path> units(List<Path> modules) {
    if (!modules.isEmpty()) {
      return modules.stream()
          .flatMap(module -> ResultFolders.in(module.toAbsolutePath().normalize()).stream())
          .toList();
    }
    Path folder = options.folder();
    if (Files.exists(folder.resolve(RESULT)) || Files.exists(folder.resolve(FOLDER))) {
      return List.of(folder.toAbsolutePath().normalize());
    }
    List<Path> units =
        ProjectFiles.entries(folder.toAbsolutePath().normalize()).stream()
            .filter(each -> Files.exists(each.resolve(RESULT)))
            .toList();
    if (!units.isEmpty()) {
      return units;
    }
    throw DiagnosticException.user(
        "results-missing",
        "there are no results in " + folder,
        "give the output folder of 'farkas generate' (farkas-out), or the folder of one function in"
            + " it");
  }

  private static List<Path> jsonFiles(Path folder) {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> all = Files.list(folder)) {
      return all.filter(file -> file.toString().endsWith(".json")).sorted().toList();
    } catch (IOException e) {
      throw DiagnosticException.user("file-unreadable", "can't read " + folder, "");
    }
  }

  /** Reads a certificate; one that can't be checked at all has its verdict then. */
  private Optional<Stored> read(Path unit, Path file, Optional<String> expected) {
    String name = file.getFileName().toString().replace(".json", "");
    String folder = unit.getFileName().toString();
    try {
      String text = Files.readString(file, StandardCharsets.UTF_8);
      Certificate certificate = CertificateReader.read(text);
      CertificateBasis basis = CertificateReader.readBasis(text);
      Optional<String> flag =
          options.trustFlags()
              ? Optional.empty()
              : HarmlessFlags.firstOther(basis.flags(), Language.of(Path.of(basis.file())));
      if (flag.isPresent()) {
        refuse(
            folder,
            name,
            "its flag '%s' may make clang run or write something; --trust-flags allows it"
                .formatted(flag.get()));
        return Optional.empty();
      }
      if (certificate.claims().isEmpty()) {
        refuse(folder, name, "it contains no claims");
        return Optional.empty();
      }
      String function = EntryKind.of(certificate.function()).unit();

      if (expected.isPresent() && !expected.get().equals(function)) {
        // What is true of one function's runs says nothing of another one's.
        refuse(
            folder,
            name,
            "it is for '%s', but the results in its folder are for '%s'"
                .formatted(function, expected.get()));
        return Optional.empty();
      }
      return Optional.of(new Stored(unit, certificate, basis, CertificateDigest.intact(text)));

    } catch (DiagnosticException e) {
      refuse(folder, name, e.diagnostic().message());
      return Optional.empty();
    } catch (IOException | RuntimeException e) {
      refuse(folder, name, "it can't be read");
      return Optional.empty();
    }
  }

  private void refuse(String unit, String id, String why) {
    items.add(new CertifyResult.Item(unit, id, new CertifyResult.Refused(why)));
  }

  private Optional<SourceRequest> request(Stored stored) {
    CertificateBasis basis = stored.basis();
    Optional<Criterion> criterion = Criteria.named(basis.criterion());
    if (criterion.isEmpty()) {
      refuse(stored, "its criterion '" + basis.criterion() + "' is unknown");
      return Optional.empty();
    }
    GeneratedFrom there = GeneratedFrom.of(basis.folder(), stored.folder());
    List<Path> files = new ArrayList<>();
    for (String name : Stream.concat(Stream.of(basis.file()), basis.others().stream()).toList()) {
      Optional<Path> file = there.find(Path.of(name));
      if (file.isEmpty()) {
        refuse(stored, "there is no file " + name + ": restore it, or run 'farkas generate' again");
        return Optional.empty();
      }
      files.add(file.get());
    }
    Set<Decision.Kind> marked = new HashSet<>(criterion.get().onRequest());
    marked.remove(Decision.Kind.ENTRY); // the basis says whether entries were marked
    marked.addAll(basis.marked());
    String function = stored.certificate().function();
    Optional<Postcondition> postcondition =
        ProbeCriterion.postcondition(criterion.get())
            .map(name -> basis.shapes().postcondition(EntryKind.of(function).unit(), name));
    return Optional.of(
        new SourceRequest(
            files.getFirst(),
            files.subList(1, files.size()),
            there.flags(basis.flags()),
            new MarkRequest(marked, postcondition),
            entries(function, basis).with(basis.cpp()),
            basis.wrap(),
            false));
  }

  /** What makes the program have the sequence of calls that a certificate is about. */
  private static EntryRequest entries(String function, CertificateBasis basis) {
    Optional<CallSequence> sequence = EntryKind.of(function).sequence();
    return new EntryRequest(
        basis.probed(),
        sequence
            .map(each -> new CallCounts(1, Map.of(each.function(), each.calls())))
            .orElse(CallCounts.ONE),
        sequence.flatMap(_ -> basis.precondition()).map(Set::of).orElse(Set.of()),
        basis.further(),
        basis.volatileReads(),
        Preparations.NONE);
  }

  private void refuse(Stored stored, String why) {
    refuse(stored.unit(), stored.certificate().id(), why);
  }

  private void check(SourceRequest request, List<Stored> certificates, Path scratch) {
    user.status("", "reading " + request.file());
    try (CheckedProgram engine = programs.apply(withOwnEntries(request, certificates))) {
      Path module = certificates.getFirst().folder().getParent();
      moduleVerdicts.stream()
          .filter(each -> each.folder().equals(module))
          .forEach(each -> each.checkCallers(engine.allCallers(), engine::mayBeCalledBack));
      for (Stored each : certificates) {
        if (budget.cancelled()) {
          return;
        }
        user.status(each.unit(), each.unit() + ": checking " + each.certificate().id());
        items.add(
            new CertifyResult.Item(
                each.unit(), each.certificate().id(), verdict(engine, each, scratch)));
      }
    }
  }

  /**
   * Of a C++ file, only the functions with certificates need entries. But a private inline method
   * has a body only if its callers have entries.
   */
  private static SourceRequest withOwnEntries(SourceRequest request, List<Stored> certificates) {
    Set<String> functions = new HashSet<>();
    certificates.forEach(each -> functions.add(EntryKind.of(each.certificate().function()).unit()));
    return Language.of(request.file()).has(Language.Trait.GENERATED_ENTRIES)
            && certificates.stream()
                .noneMatch(each -> EntryKind.of(each.certificate().function()).isAnyState())
        ? request.withEntries(request.entries().only(each -> functions.contains(each.name())))
        : request;
  }

  private CertifyResult.Verdict verdict(CheckedProgram engine, Stored stored, Path scratch) {
    Certificate certificate = stored.certificate();
    CertificateBasis basis = stored.basis();
    if (!engine.programHash(basis.flags()).equals(basis.programHash())) {
      return new CertifyResult.Refused("the source, its headers or the flags have changed");
    }
    SourceAgreement agreement = new SourceAgreement(engine, certificate, basis);
    Optional<String> edited;
    try {
      edited = agreement.difference();
    } catch (DiagnosticException e) {
      edited =
          Optional.of("its recorded options do not match the source: " + e.diagnostic().message());
    }
    if (edited.isPresent()) {
      return new CertifyResult.Refused(edited.get());
    }
    if (!stored.intact()) {
      return new CertifyResult.Refused("it was edited: its digest does not match its contents");
    }

    Optional<StoredResult.Item> killed =
        ResultReader.read(stored.folder().getParent())
            .flatMap(result -> StoredVerdicts.killed(result, certificate));
    if (killed.isPresent()) {
      return new CertifyResult.Refused(
          "it claims that the mutant %s is equivalent, but %s kills it"
              .formatted(killed.get().id(), killed.get().tests().getFirst()));
    }
    CheckingSolver solver =
        CheckingSolver.of(options.solver(), basis.foundWithZ3(), scratch, budget);
    Outcome outcome =
        new ClaimsCheck(engine, certificate, basis.shapes(), basis.precondition(), solver, budget)
            .of(
                certificate.claims().stream().map(agreement::target).toList(),
                ListedSurroundings.of(certificate),
                options.timeoutMillis());
    options
        .export()
        .ifPresent(
            folder ->
                new QuestionExport(folder, budget)
                    .write(stored.unit(), certificate.id(), outcome.refuted(), user));
    List<CertifyResult.Claim> shown = new ArrayList<>();
    List<CertifyResult.Missing> missing = new ArrayList<>();
    for (Certificate.Claim claim : certificate.claims()) {
      String why = outcome.whyNot().get(claim.target());
      if (why == null) {
        shown.add(
            new CertifyResult.Claim(
                claim.target(), claim.where(), agreement.target(claim).text(), claim.outcome()));
      } else {
        missing.add(
            new CertifyResult.Missing(
                new CertifyResult.Claim(
                    claim.target(), claim.where(), claim.text(), claim.outcome()),
                why));
      }
    }
    return missing.isEmpty()
        ? new CertifyResult.Confirmed(
            solver.name(),
            shown,
            outcome.refuted().size(),
            agreement.assumptions(),
            ListedSurroundings.unaccepted(certificate, engine.source()))
        : new CertifyResult.NotConfirmed(shown, missing);
  }
}
