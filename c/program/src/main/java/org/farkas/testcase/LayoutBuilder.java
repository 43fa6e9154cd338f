package org.farkas.testcase;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.farkas.base.DiagnosticException;
import org.farkas.source.CType;
import org.farkas.source.CallSequence;
import org.farkas.source.EntryKind;
import org.farkas.source.FunctionInfo;
import org.farkas.source.PointeeGuesses;
import org.farkas.source.RepeatedCalls;
import org.farkas.source.SourceModel;
import org.farkas.source.VariableInfo;
import org.farkas.source.VolatileReads;
import org.farkas.source.entries.Preparation;
import org.farkas.source.stubs.StubSummaries;

/**
 * Lays out a unit's inputs from its types, what the user fixed, and a guess of the rest. Objects
 * are made breadth first, so that a bound on their number cuts the deepest pointers, which then
 * lead {@link PointerTarget.Beyond} the layout.
 */
public final class LayoutBuilder {
  /** Larger variables that have an initialiser are {@link SparseInputs}, or no inputs. */
  public static final long MAX_VARIABLE_BYTES = 64L << 10;

  /** All larger variables of other files together: without being inputs they have no values. */
  private static final long MAX_LARGE_BYTES = 256L << 10;

  /** Larger variables that keep their initialisers are not watched cell by cell. */
  public static final long MAX_WATCHED_BYTES = 2L << 10;

  private final SourceModel source;
  private final ShapeOptions options;
  private final ShapeGuess guess;
  private final Map<Integer, ArrayRoom.Room> rooms;
  private final ObjectDrafts drafts;
  private final UsedMembers members;
  private long largeBytes;

  private LayoutBuilder(
      SourceModel source,
      ShapeOptions options,
      ShapeGuess guess,
      Map<Integer, ArrayRoom.Room> rooms,
      UsedMembers members) {
    this.members = members;
    this.source = source;
    this.options = options;
    this.guess = guess;
    this.rooms = rooms;
    this.drafts = new ObjectDrafts(options);
  }

  /**
   * The layout of a unit.
   *
   * @param variables IR names of the mutable variables with static storage duration that the unit
   *     uses; static locals among them keep their initial values
   * @throws DiagnosticException category USER if an option asks for something absurd, UNSUPPORTED
   *     if a parameter's type can't be formed
   */
  public static InputLayout build(
      SourceModel source,
      FunctionInfo function,
      Set<String> variables,
      ShapeOptions options,
      ShapeGuess guess) {
    return build(source, function, variables, options, guess, UsedMembers.ALL);
  }

  /** The same, where only some members lead to objects, unless the user speaks of members. */
  public static InputLayout build(
      SourceModel source,
      FunctionInfo function,
      Set<String> variables,
      ShapeOptions options,
      ShapeGuess guess,
      UsedMembers used) {
    UsedMembers members =
        options.longestPath() > 1 ? UsedMembers.ALL : used.at(guess.pointerDepth());
    LayoutBuilder builder = new LayoutBuilder(source, options, guess, Map.of(), members);
    builder.lay(function, variables);
    Map<Integer, ArrayRoom.Room> rooms =
        ArrayRoom.of(builder.drafts.all(), builder.drafts.freeBytes());
    if (!rooms.isEmpty()) {
      builder = new LayoutBuilder(source, options, guess, rooms, members);
      builder.lay(function, variables);
    }
    ArrayRoom.addUnlisted(builder.drafts.all());
    return options.played().withSentinels(builder.finish(function));
  }

  private void lay(FunctionInfo function, Set<String> variables) {
    EntryKind kind = EntryKind.of(function.name());
    boolean program = kind.withoutReads().name().equals("main");
    Optional<Preparation> preparation = Preparation.named(function.name(), source);
    PointerDrafts pointers =
        new PointerDrafts(source, options, guess, drafts, rooms, program, members);
    for (int i = 0; i < function.parameters().size(); i++) {
      FunctionInfo.Parameter parameter = function.parameters().get(i);
      String name = CallSequence.nameOf(parameter, i);
      CType declared = parameter.declaredType();
      CType type = decayed(declared, source.pointerBytes());
      ObjectDraft draft =
          drafts.add(new InputObject.Parameter(i), name, type, 1, ObjectDraft.Sizing.FIXED, 0);
      draft.declared = declared;
      draft.nullable = parameter.nullable();
      // What the file says of an untyped pointer, it says of the function that gets it.
      String owner = kind.unit();
      int position;
      if (preparation.isPresent()) {
        owner = preparation.get().parameters().get(i).owner().name();
        position = preparation.get().parameters().get(i).position();
      } else {
        position = i % (function.parameters().size() / kind.calls());
      }
      draft.pointee = source.pointees().parameter(owner, position);
      draft.guesses = source.pointees().guesses().of(PointeeGuesses.parameter(owner, position));
    }
    for (VariableInfo variable : source.variables()) {
      if (!variables.contains(variable.irName()) || variable.constant()) {
        continue;
      }
      if (!variable.defined() && variable.type().sizeBytes() <= 0) {
        continue; // the file does not even say how large it is
      }
      if (!variable.defined() && variable.threadLocal()) {
        continue; // no test can set it, and there is no initialiser
      }
      boolean settable =
          (options.globalsAreInputs()
                  || VolatileReads.isArray(variable)
                  || variable.irName().equals(RepeatedCalls.TIMES)
                  || variable.irName().equals(InputObject.StandardInput.VALUES)
                  || !variable.defined() && kind.isPrepared())
              && variable.writable()
              && variable.enclosingFunction().isEmpty()
              && !variable.leftToLibrary()
              && !variable.threadLocal();
      boolean dense = settable && fits(variable);
      boolean sparse =
          settable
              && (!dense || options.sparseArrays())
              && drafts.fitsSparse(variable.name(), variable.type());
      boolean input = dense || sparse;
      if (!input && variable.type().sizeBytes() > MAX_WATCHED_BYTES) {
        continue; // whoever proves something must look at the variables that the layout lacks
      }
      InputObject.Origin origin =
          input
              ? new InputObject.Global(variable.irName(), variable.foreignConstant())
              : new InputObject.InitialVariable(variable.irName());
      InputObject.Contents all = InputObject.Contents.of(variable);
      ObjectDraft draft =
          drafts.add(
              origin,
              variable.name(),
              all.element(),
              all.count(),
              ObjectDraft.Sizing.FIXED,
              0,
              sparse);
      draft.pointee = source.pointees().variable(variable.irName());
      draft.guesses = source.pointees().guesses().of(variable.name());
    }
    FixedObjects fixed = new FixedObjects(source, options, guess);
    fixed.named(variables).forEach(this::add);
    if (variables.contains(InputObject.StandardInput.STATE)) {
      addStandardInput();
    }
    variables.stream()
        .flatMap(variable -> InputObject.EnvironmentVariable.marked(variable).stream())
        .sorted()
        .forEach(this::addEnvironmentVariable);
    for (Optional<ObjectDraft> next = drafts.unfinished();
        next.isPresent();
        next = drafts.unfinished()) {
      pointers.addTo(next.get());
    }
    fixed.addressed(List.copyOf(drafts.all())).forEach(this::add);
    if (guess.sharing()) {
      SharedChoices.addTo(drafts.all());
    }
    Aliases.addKin(drafts.all(), guess.kin());
    Aliases.addTo(drafts.all(), options);
  }

  private void add(FixedObjects.Piece piece) {
    drafts.add(piece.origin(), piece.name(), piece.element(), piece.count(), piece.sizing(), 0);
  }

  private InputLayout finish(FunctionInfo function) {
    return new InputLayout(
        function.name(),
        drafts.all().stream().map(ObjectDraft::finish).toList(),
        guess.pointerDepth(),
        guess.grown().getOrDefault(InputLayout.OPENED, guess.inputCapacity()),
        InputLayout.ofStubs(guess.grown()),
        StubSummaries.NONE,
        false);
  }

  private boolean fits(VariableInfo variable) {
    long bytes = variable.type().sizeBytes();
    if (bytes <= MAX_VARIABLE_BYTES) {
      return true;
    }
    if (variable.defined() || bytes > MAX_LARGE_BYTES - largeBytes) {
      return false;
    }
    largeBytes += bytes;
    return true;
  }

  private void addEnvironmentVariable(String name) {
    drafts.add(
        new InputObject.EnvironmentVariable(name),
        "getenv(\"" + name + "\")",
        new CType.Pointer(CType.Int.CHAR, false, source.pointerBytes()),
        1,
        ObjectDraft.Sizing.FIXED,
        0);
  }

  private void addStandardInput() {
    String name = InputObject.StandardInput.NAME;
    long capacity = guess.grown().getOrDefault(name, guess.inputCapacity());
    drafts.add(
        new InputObject.StandardInput(),
        name,
        CType.Int.INPUT,
        capacity + 1,
        ObjectDraft.Sizing.GUESSED_STRING,
        0);
  }

  /** A parameter's type as the call passes it. */
  public static CType decayed(CType declared, int pointerBytes) {
    return switch (declared) {
      case CType.Array array -> new CType.Pointer(array.element(), false, pointerBytes);
      case CType.Function function -> new CType.Pointer(function, false, pointerBytes);
      default -> declared;
    };
  }

  /** How many whole elements are to lie before what a pointer leads to. */
  public static long elementsBefore(ShapeGuess guess, String path, CType element) {
    return Math.ceilDiv(guess.lead(path), Math.max(1, element.sizeBytes()));
  }
}
