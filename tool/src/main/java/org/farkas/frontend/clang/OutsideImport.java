package org.farkas.frontend.clang;

import java.util.ArrayList;
import org.farkas.source.FixedMemory;
import org.farkas.source.FunctionInfo;
import org.farkas.ir.Global;
import java.util.HashSet;
import org.farkas.source.Imports;
import java.util.List;
import org.farkas.ir.Module;
import java.util.Optional;
import java.util.Set;
import org.farkas.source.SourceModel;
import java.util.stream.Stream;
import org.farkas.source.VariableInfo;
/**
 * The outside of a program is one, whichever file names it: functions and variables that the other files use and nobody defines, and their device memory, become those of the file under test, so that they are stubs and inputs like its own.
 */
final class OutsideImport {
private final Module module; private final TypeImport types; private final List<FunctionInfo> functions; private final List<VariableInfo> variables; private final List<FixedMemory> memory;
private final Set<String> known = new HashSet<>(); private final Set<String> imported = new HashSet<>();

private OutsideImport(SourceModel unit, Module module) { this.module = module; this.types = new TypeImport(unit);
this.functions = new ArrayList<>(unit.functions()); this.variables = new ArrayList<>(unit.variables()); this.memory = new ArrayList<>(unit.fixedMemory());
functions.forEach(each -> known.add(each.name())); variables.forEach(each -> known.add(each.irName())); }

/**
 * The model of the file under test with the outside of the others.
 *
 * @param module all files and the library models, linked
 */
static SourceModel into(SourceModel unit, List<SourceModel> others, Module module) {
OutsideImport all = new OutsideImport(unit, module);
others.stream().flatMap(other -> other.functions().stream()).filter(each -> each.defined() && !each.fileLocal()).forEach(each -> all.known.add(each.name()));
for (SourceModel other : others) { other.functions().forEach(all::add); other.variables().forEach(all::add); other.fixedMemory().forEach(all::add); }
return unit.withFunctions(all.functions).withVariables(all.variables).withImports(new Imports(all.imported, all.types.records()), FixedMemory.joined(all.memory)); }

private void add(FunctionInfo function) {
if (function.defined() || !module.functions().containsKey(function.name()) || !known.add(function.name())) { return; }
List<FunctionInfo.Parameter> parameters = function.parameters().stream().map(each -> new FunctionInfo.Parameter(each.name(), types.of(each.declaredType()), each.variableRows())).toList();
imported.add(function.name());
functions.add(new FunctionInfo(function.name(), function.spelling(), types.function(function.type()), parameters, false, false, function.fromSystemHeader(), false, false, function.where())); }

private void add(VariableInfo variable) {
Global global = module.globals().get(variable.irName());
if (global == null || global.initialiser().isPresent() || variable.defined() || variable.fromSystemHeader() || !known.add(variable.irName())) { return; }
variables.add(new VariableInfo(variable.name(), variable.irName(), types.of(variable.type()), variable.constant(), variable.writable(), variable.foreignConstant(), false, false, variable.threadLocal(), false, Optional.empty(), variable.where()).asHidden()); }

private void add(FixedMemory fixed) {
Set<String> users = new HashSet<>(fixed.users());
// The linker tells statics of one name apart by numbers.
Stream.concat(module.functions().keySet().stream(), module.globals().keySet().stream()).filter(name -> fixed.users().contains(name.replaceFirst("\\.\\d+$", ""))).forEach(users::add);
memory.add(new FixedMemory(fixed.address(), types.of(fixed.type()), users)); }
}
