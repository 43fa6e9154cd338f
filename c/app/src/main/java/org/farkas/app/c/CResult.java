package org.farkas.app.c;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.farkas.app.GeneratedFrom;
import org.farkas.app.certify.CertificateChecks;
import org.farkas.app.certify.CertifyResult;
import org.farkas.app.delivery.InputsFile;
import org.farkas.app.report.ResultLanguage;
import org.farkas.base.DiagnosticException;
import org.farkas.base.Shell;
import org.farkas.base.json.RecordJson;
import org.farkas.certificate.json.CertificateReader;
import org.farkas.frontend.clang.driver.NotModelled;
import org.farkas.job.output.ResultFolders;
import org.farkas.model.OpenReason;
import org.farkas.model.Remedy;
import org.farkas.model.RunFault;
import org.farkas.report.ModuleReport;
import org.farkas.report.coverage.Proof;
import org.jspecify.annotations.NullMarked;

/** The stored result of a module of C or C++, for reports. */
@NullMarked
public final class CResult implements ResultLanguage {
  private final Path folder;
  private final IncludedFiles included;
  private final JsonNode result;
  private final CertificateChecks checks;

  /** Holds {@code inputs.json} of one of the module's functions. */
  private final Path inputsFolder;

  private final JsonNode inputs;

  /** Whether the run accepts the options that only C has: to link files, and to repeat calls. */
  private final boolean plainC;

  /** Reads the files beside a result. */
  public CResult(Path folder, JsonNode result, CertificateChecks checks, IncludedFiles included) {
    this.folder = folder;
    this.included = included;
    this.result = result;
    this.checks = checks;
    this.inputsFolder =
        ResultFolders.holding(folder, InputsFile.PATH).stream().findFirst().orElse(folder);
    this.inputs = RecordJson.tree(inputsFolder.resolve(InputsFile.PATH));
    this.plainC = !result.path("language").asText().equals("c++");
  }

  /** Reads each result as one of C or C++, unless it is one of Java. */
  public static Choice unlessJava(
      BiFunction<Path, CertificateChecks, ResultLanguage> java,
      Function<Path, Optional<CertifyResult>> certify,
      IncludedFiles included) {
    return (language, folder, result) -> {
      CertificateChecks checks = new CertificateChecks(folder, certify);
      return language.equals("java")
          ? java.apply(folder, checks)
          : new CResult(folder, result, checks, included);
    };
  }

  @Override
  public Origin origin() {
    JsonNode settings = inputs.path("settings");
    List<String> options = new ArrayList<>();
    settings.path("others").asText().lines().forEach(it -> options.add("--with " + Shell.word(it)));
    if (settings.path("wrap").asBoolean()) {
      options.add("--wrap");
    }
    Stream<Path> generatedIn =
        Stream.ofNullable(settings.path("folder").textValue())
            .map(stored -> GeneratedFrom.of(stored, inputsFolder).folder());
    return new Origin(
        Optional.ofNullable(
            result.path("sourceHash").asText(inputs.path("sourceHash").textValue())),
        Stream.concat(generatedIn, Stream.of(Path.of(""))).toList(),
        options,
        inputs.path("flags"));
  }

  @Override
  public Dependencies dependencies() {
    Map<String, String> hashes =
        RecordJson.tree(folder.resolve(ModuleReport.FILE_NAME))
            .path("inputs")
            .propertyStream()
            .collect(Collectors.toMap(Map.Entry::getKey, each -> each.getValue().asText()));
    // A module has none while work is left.
    return hashes.isEmpty() ? included.of(inputsFolder) : new Dependencies(hashes, "");
  }

  @Override
  public String advice(OpenReason.Kind kind, Remedy remedy) {
    String narrow = inSection("'range'") + " to narrow the inputs";
    if (remedy.kind() == Remedy.Kind.CALLEE) {
      return remedy.input().isEmpty()
          ? setUp("sets the function pointer")
          : link("to run the real " + remedy.input() + "()");
    }
    if (remedy.kind() == Remedy.Kind.STATE) {
      return setUp("builds a valid '" + remedy.input() + "'");
    }
    return switch (kind) {
      case BUDGET -> "a longer --budget, such as --budget 2m; or " + narrow;
      case BOUND -> forBound(remedy);
      case SOLVER_UNKNOWN -> narrow + ", or a longer --budget";
      case UNSUPPORTED -> link("if a function's source is missing");
      case REPLAY_MISMATCH -> "another --seed; please also report the mismatch with the input";
      case UNDEFINED_BEHAVIOUR ->
          "fixing the findings before it; or --wrap if signed overflow is meant to wrap around";
      case APPROXIMATION ->
          switch (remedy.kind()) {
            case TARGET ->
                hasUnknownCompiler()
                    ? "-- --target=TRIPLE to name the compiler's target; else " + JUSTIFY
                    : JUSTIFY;
            case NONE -> JUSTIFY;
            default -> link("to link the real function");
          };
      case ASSUMPTION ->
          "'assume' in farkas.yaml, with your reason, if that holds in your program; else "
              + (plainC ? link("to run the real callees") : "a test of your own");
      case UNCONFIRMED -> "a longer --budget if the checker ran out of time; else " + JUSTIFY;
      case NOT_TRIED -> "--strategy portfolio, which searches and proves";
      case SURVIVED -> STRONGER_TEST;
      case NOT_REACHED -> OTHER_TEST;
    };
  }

  @Override
  public String advice(RunFault.Kind fault) {
    String options = inSection("'range', 'length' or 'not-null'");
    return fault == RunFault.Kind.NULL_FROM_STUB
        ? link("if the real function never returns NULL")
        : OTHER_TEST + ", or exclude its inputs with " + options;
  }

  private String forBound(Remedy remedy) {
    return switch (remedy.kind()) {
      case LENGTH, STRING ->
          (remedy.input().isEmpty() ? inSection("'" + remedy.key() + "'") : remedy.option())
              + ", with the largest size that callers pass";
      case ALIAS -> inSection("'alias'") + " for pointers that may point into the same object";
      case CALLS ->
          plainC && !result.path("paths").isObject()
              ? inSection("'calls'") + ", so that a test can call the function several times"
              : JUSTIFY;
      case LARGER_INPUT -> "a longer --budget; else " + JUSTIFY;
      case GENERAL, GENERATE, TARGET, ACCEPT, CALLEE, STATE, NONE ->
          inSection("'range' or 'length'") + " to limit loops and inputs, or a longer --budget";
    };
  }

  private boolean hasUnknownCompiler() {
    List<String> flags = inputs.path("flags").valueStream().map(JsonNode::asText).toList();
    return NotModelled.unknownCompiler(flags).isPresent();
  }

  private String setUp(String purpose) {
    String option = inSection("'setup'");
    return plainC
        ? "%s, with a function that %s; else %s".formatted(option, purpose, JUSTIFY)
        : JUSTIFY;
  }

  private String link(String when) {
    return plainC ? "--callees real or --with FILE %s; else %s".formatted(when, JUSTIFY) : JUSTIFY;
  }

  /** An option of the command line would apply to every function of the run. */
  private static String inSection(String keys) {
    return keys + " for the function in farkas.yaml";
  }

  @Override
  public Optional<String> argument(Path certificate) {
    try {
      return Optional.of(ProofWording.of(CertificateReader.read(Files.readString(certificate))));
    } catch (IOException | DiagnosticException | IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  @Override
  public Proof.Check check(Path function, String id, String target) {
    return checks.of(function, id, target);
  }
}
