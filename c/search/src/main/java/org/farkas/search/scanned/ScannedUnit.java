package org.farkas.search.scanned;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.farkas.base.Budget;
import org.farkas.base.SourceSpan;
import org.farkas.cfg.CallGraph;
import org.farkas.criteria.Ledger;
import org.farkas.exec.library.StreamFunctions;
import org.farkas.exec.machine.ConcreteRun;
import org.farkas.exec.machine.Machine;
import org.farkas.ir.Module;
import org.farkas.search.Effort;
import org.farkas.search.UnitCode;
import org.farkas.search.UnitTask;
import org.farkas.source.CType;
import org.farkas.source.VariableInfo;
import org.farkas.testcase.InputObject;
import org.farkas.testcase.InputVector;
import org.farkas.testcase.LayoutBuilder;
import org.farkas.testcase.NativeRunner;
import org.farkas.testcase.ObjectValue;
import org.jspecify.annotations.NullMarked;

/** A unit whose scanned numbers are plain inputs, and the way back to inputs of the real unit. */
@NullMarked
public final class ScannedUnit {
  private static final long MAX_INSTRUCTIONS = 1_000_000;
  private static final Optional<String> VALUES = Optional.of(InputObject.StandardInput.VALUES);

  private final UnitTask real;
  private final UnitCode code;
  private final List<ScanSite> sites;

  /** Runs the variant that logs what it reads. */
  private final Machine logger;

  private ScannedUnit(UnitTask real, UnitCode code, List<ScanSite> sites, Module logging) {
    this.real = real;
    this.code = code;
    this.sites = sites;
    this.logger = real.with(code.with(logging)).machine();
  }

  /** Empty unless the unit scans standard input, and reads no stream in another way. */
  public static Optional<ScannedUnit> of(UnitTask task) {
    if (!task.variables().contains(InputObject.StandardInput.STATE)) {
      return Optional.empty();
    }
    List<ScanSite> sites = ScanSite.in(task.code());
    ScanLowering lowering = new ScanLowering(sites);
    if (sites.stream().allMatch(each -> each.destinations().isEmpty())
        || lowering.type().sizeBytes() > LayoutBuilder.MAX_VARIABLE_BYTES) {
      return Optional.empty();
    }
    Module module = lowering.applied(task.module(), false);
    Set<String> functions = new LinkedHashSet<>(task.functions());
    functions.retainAll(CallGraph.of(module).reachableFrom(List.of(task.function().name())));
    if (functions.stream()
        .anyMatch(each -> StreamFunctions.readsOnlyInput(each) || StreamFunctions.contains(each))) {
      return Optional.empty();
    }
    Set<String> variables = new LinkedHashSet<>(task.variables());
    variables.remove(InputObject.StandardInput.STATE);
    variables.add(InputObject.StandardInput.VALUES);
    List<VariableInfo> known = new ArrayList<>(task.source().variables());
    known.add(variable(lowering.type()));
    UnitCode code =
        new UnitCode(
            module,
            task.source().withVariables(known),
            task.function(),
            functions,
            variables,
            task.options(),
            task.precondition());
    return Optional.of(new ScannedUnit(task, code, sites, lowering.applied(task.module(), true)));
  }

  /** As a constant of another file, it is a variable that no pointer of the inputs leads to. */
  private static VariableInfo variable(CType type) {
    return new VariableInfo(
        InputObject.StandardInput.NAME,
        InputObject.StandardInput.VALUES,
        type,
        /* constant= */ false,
        /* writable= */ true,
        /* foreignConstant= */ true,
        /* fileLocal= */ true,
        /* defined= */ true,
        /* threadLocal= */ false,
        /* fromSystemHeader= */ false,
        Optional.empty(),
        SourceSpan.UNKNOWN);
  }

  /** The search of the variant. Its native runs are runs of the real unit on the printed values. */
  public UnitTask task(Ledger own, Budget budget) {
    NativeRunner runner = new PrintingRunner(real.runner(), this);
    return real.with(code)
        .with(own, budget, List.of())
        .with(
            new UnitTask.Tools(runner, real.testTimeoutMillis(), real.solvers(), real.progress()));
  }

  /** The inputs of the real unit: standard input takes the place of the values. */
  public InputVector printed(InputVector values) {
    return withText(values, text(values));
  }

  /** What the real unit has to read in order to get these values. */
  synchronized String text(InputVector values) {
    ConcreteRun run = logger.runConcretely(values, MAX_INSTRUCTIONS);
    real.budget().spend(run.instructions() * Effort.CONCRETE_INSTRUCTION_NANOS);
    ObjectValue log = Objects.requireNonNull(run.variables().get(ScanLowering.LOG)).value();
    PrimitiveIterator.OfLong words =
        LongStream.range(0, log.sizeBytes() / Long.BYTES)
            .map(word -> log.bits(word * Long.SIZE, Long.SIZE))
            .iterator();
    StringBuilder text = new StringBuilder();
    for (long site = words.nextLong(); site != 0; site = words.hasNext() ? words.nextLong() : 0) {
      sites.get((int) site - 1).format().print(words, text);
    }
    return text.toString();
  }

  /** The number of the object that holds the values, and later the text. */
  static int place(InputVector values) {
    return values.layout().objects().stream()
        .filter(each -> each.variable().equals(VALUES))
        .findFirst()
        .orElseThrow()
        .id();
  }

  /** Inputs of the real unit with any text in the place of the values. */
  public static InputVector withText(InputVector values, String text) {
    InputObject input =
        new InputObject(
            place(values),
            new InputObject.StandardInput(),
            InputObject.StandardInput.NAME,
            CType.Int.INPUT,
            text.length() + 1,
            /* guessedCount= */ false,
            /* terminated= */ true,
            /* terminatorGuessed= */ true,
            List.of());
    byte[] bytes = new byte[Math.toIntExact(input.sizeBytes())];
    for (int i = 0; i < text.length(); i++) {
      ObjectValue.putBits(bytes, (long) i * Short.SIZE, Short.SIZE, cell(text, i));
    }
    return values.with(input, new ObjectValue(bytes, new TreeMap<>()));
  }

  /** Whether standard input was printed from values: no other has a size that is not guessed. */
  public static boolean isPrinted(InputVector inputs) {
    return inputs.layout().objects().stream()
        .anyMatch(
            each -> each.origin() instanceof InputObject.StandardInput && !each.guessedCount());
  }

  /** A character of standard input as its object holds it; zero behind the end. */
  static long cell(String text, int index) {
    return index < text.length() ? CType.IntKind.INPUT_CHARACTER | text.charAt(index) : 0;
  }
}
