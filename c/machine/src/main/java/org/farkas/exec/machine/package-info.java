/**
 * Runs IR on concrete and symbolic values alike. A {@link org.farkas.exec.machine.State} carries a
 * model that satisfies its path condition, so at every decision one side is known to be possible
 * and only the other one, an {@link org.farkas.exec.machine.Alternative}, costs a query. States
 * share what they have in common until one of them writes.
 *
 * <p>An instruction makes all its decisions before it changes anything, so an alternative is simply
 * the state before the instruction, with one more constraint: resuming it runs the instruction
 * again under a model that decides otherwise.
 *
 * <p>The package is not split, because most of its classes form one cycle around the mutable {@code
 * Execution}. These are its parts, lowest first; start reading each at its first class.
 *
 * <ul>
 *   <li><b>The decoded program:</b> ProgramImage, Code, Op, Callee, Decoder, InstructionDecoder,
 *       RegisterSlots, SwitchGroups, SwitchTerms, UseOfPointers, ObjectNames, MachineOptions.
 *   <li><b>State of a path:</b> State, Frame, InputState, Alternative, StepResult, Interruption,
 *       PathCondition, PathConstraint, PathEnd, OpenDecisions, TraceBuffer, Definedness, Taint,
 *       Taints, Placements, Leads, MarkListener, Snapshot, TypedSnapshot, ConcreteRun,
 *       SharingPlace.
 *   <li><b>Branches, pointers and input memory:</b> Execution, AccessChecks, ConstantText,
 *       Decisions, EqualPointers, FunctionsOfInputs, InputMemory, InputRanges, InputVectors, Marks,
 *       MemoryBlocks, NumberedMemory, PathRanges, Pointers, SharedFacts, SharingWatch, Snapshots,
 *       StreamStates, SymbolicCells, SymbolicSizes, UnknownContents, UnnamedBytes,
 *       VariableArguments.
 *   <li><b>Calls, stubs and built-in functions:</b> Calls, CallObserver, Stubs, StubBuffers,
 *       StubObjects, StubOutputs, StubPointees, Intrinsics, OverflowIntrinsics, FloatFunctions,
 *       InexactFunctions, LibraryFunctions, Allocations, EqualResults, ErrorNumber, NumberTexts,
 *       TextArguments, UnknownEffects, UnmodelledCalls.
 *   <li><b>Entry points and instructions:</b> Machine, Interpreter, Arithmetic, AddressArithmetic,
 *       FastAccess, MemoryOperations, NumbersOfPointers, UnionNumbers, TruthValues, StateMerger,
 *       StateReader, LoopAbstraction, UnknownMemory, InputModels, ProgramArguments, UnitEntry.
 * </ul>
 */
package org.farkas.exec.machine;
