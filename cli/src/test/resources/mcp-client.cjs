// Drives farkas mcp with the official client, in a project with fee.c and its suite.
// Arguments: the launcher, and the number of further calls. With c or cpp in place of that number,
// the project is a library with src/fee.c or src/fee.cpp.
const assert = require('node:assert/strict');
const { execSync } = require('node:child_process');
const fs = require('node:fs');
const { Client } = require('@modelcontextprotocol/sdk/client/index.js');
const { StdioClientTransport } = require('@modelcontextprotocol/sdk/client/stdio.js');

const TOLL = `
int toll(unsigned axles)
{
    if (axles % 2 == 3)
        return -1;
    if (axles * 7 == 4242)
        return 5;
    return 0;
}
`;
const file = 'fee.c';
const client = new Client({ name: 'test', version: '1' });
const transport = new StdioClientTransport({ command: process.argv[2], args: ['mcp'], env: process.env });
const shell = (command, input) => execSync(command, { input }).toString();
const test = (name, body) => `static void ${name}(void)\n{\n    ${body}\n}`;
let progress = 0;

function request(name, args, options) {
  return client.callTool({ name, arguments: args }, undefined,
    { timeout: 600_000, onprogress: () => progress++, ...options });
}

async function call(name, args) {
  const result = await request(name, args);
  assert.ok(!result.isError, result.content[0].text);
  return result.structuredContent;
}

async function refused(name, args, text) {
  const result = await request(name, args);
  assert.ok(result.isError);
  assert.match(result.content[0].text, text);
}

// The launcher's only child is Farkas's JVM.
const jvm = () => children(transport.pid)[0];

function children(pid) {
  const tasks = `/proc/${pid}/task`;
  return fs.readdirSync(tasks).flatMap(it => {
    try {
      return fs.readFileSync(`${tasks}/${it}/children`, 'utf8').split(' ').filter(Boolean);
    } catch {
      return []; // the thread has ended
    }
  });
}

function megabytes() {
  return /VmRSS:\s*(\d+)/.exec(fs.readFileSync(`/proc/${jvm()}/status`, 'utf8'))[1] / 1024;
}

async function useEachTool() {
  const { tools } = await client.listTools();
  assert.deepEqual(tools.map(it => it.name), ['gaps', 'reach', 'judge', 'compare']);
  // Each of them can run the project's build.
  assert.ok(tools.every(it => it.annotations.readOnlyHint === false));
  assert.equal((await call('gaps', { file })).gaps, undefined);

  fs.appendFileSync(file, TOLL);
  assert.deepEqual((await call('gaps', { file })).gaps.map(it => it.line), [8, 10, 12]);
  const dead = (await call('reach', { file, line: 10 })).targets.find(it => it.verdict === 'infeasible');
  assert.match(dead.proof, /confirmed/);
  const hard = await call('reach', { file, line: 12 });
  assert.ok(hard.tests.some(it => it.code.includes('toll(606)')));

  const good = await call('judge', { file, test: test('test_five', 'expect_int(toll(606), 5);') });
  assert.ok(good.passes && good.gains.some(it => it.startsWith('12: ')) && good.killsMutants.length > 0);
  const existing = (await call('reach', { file, line: 3 })).tests.find(it => it.code.includes('200'));
  assert.ok((await call('judge', { file, test: test(existing.name, 'fee(0);') })).losesMutants.length > 0);
  assert.match((await call('judge', { file, test: test('test_wrong', 'expect_int(fee(0), 7);') })).failure, /7/);
  assert.equal(shell('git status --short'), ' M fee.c\n');

  shell('git apply', hard.patch);
  assert.ok(((await call('gaps', { file })).gaps ?? []).every(it => it.line !== 12));
  shell("sed -i 's/> 30/>= 30/' fee.c");
  assert.deepEqual((await call('compare', {})).functions[0].details, ['fee(30): was 0, now 200']);
  assert.ok(progress > 0);
}

async function surviveBadCalls() {
  await refused('gaps', { file: '../outside.c' }, /outside-project/);
  await refused('compare', { old: '..' }, /outside-project/);
  await refused('reach', { file, line: 'three' }, /line/);
  await refused('judge', { file, test: 'nothing' }, /not-one-test/);
  assert.ok(!(await call('judge', { file, test: test('test_crash', '*(volatile int *)0 = 1;') })).passes);
  transport._process.stdin.write('no JSON\n');

  // No search decides this line in time, so only the cancellation lets the next call run.
  fs.writeFileSync('knot.c', `int knot(unsigned long x)
{
    for (int i = 0; i < 40; i++)
        x = (x ^ x >> 29) * 0xbf58476d1ce4e5b9ul % 0xfffffffffffffffbul + x * x;
    return x == 0x123456789abcdeful ? 1 : 0;
}
`);
  await assert.rejects(request('reach', { file: 'knot.c', line: 5, seconds: 3600 }, { signal: AbortSignal.timeout(4000) }));
  await call('gaps', { file });
  fs.rmSync('knot.c');
}

// Each edit makes the next call run its job again.
async function repeat(calls) {
  const sizes = [];
  for (let i = 0; i < calls; i++) {
    if (i % 4 === 0) fs.appendFileSync(file, `/* ${i} */\n`);
    await (i % 20 === 19 ? call('compare', {}) : i % 2 ? call('reach', { file, line: 12 }) : call('gaps', { file }));
    sizes.push(megabytes());
  }
  const [half, end] = [Math.max(...sizes.slice(0, calls / 2)), Math.max(...sizes.slice(calls / 2))];
  console.log(`at most ${Math.round(half)} MB in the first half of ${calls} calls, and ${Math.round(end)} MB in the second`);
  assert.ok(calls < 200 || end < 1.15 * half);
}

// No other test calls the added function.
async function judgeLibraryTests(ending) {
  const source = { file: `src/fee.${ending}` };
  const text = fs.readFileSync(`farkas-out/tests/test_fee_library.${ending}`, 'utf8');
  const [head] = /^(static void test_\w+\(\w*\)|TEST\(.*\))/m.exec(text);
  fs.appendFileSync('include/fee.h', 'int toll(int axles);\n');
  fs.appendFileSync(source.file, 'int toll(int axles) { return axles + 4; }\n');
  const check = ending === 'c' ? 'expect_int' : 'EXPECT_EQ';
  const strong = await call('judge', { ...source, test: `${head}\n{\n    ${check}(toll(3), 7);\n}` });
  assert.match(strong.patch, /test_fee_library/);
  assert.ok(strong.killsMutants.includes('3: axles + 4 replaced by axles - 4'), JSON.stringify(strong));
  shell('git apply', strong.patch);
  const weak = await call('judge', { ...source, test: `${head}\n{\n    toll(3);\n}` });
  assert.deepEqual(weak.losesMutants, strong.killsMutants);
  assert.match(weak.note, /gains no target/);

  const row = await call('judge', { ...source, test: 'ROW(show_int(toll(38)), "?")' });
  assert.ok(row.passes, JSON.stringify(row));
  assert.match(row.patch, /\+ +ROW\(show_int\(toll\(38\)\), "42"\);/);
}

async function main() {
  client.onerror = () => {}; // the reply to the malformed line has no id
  await client.connect(transport);
  try {
    if (['c', 'cpp'].includes(process.argv[3])) {
      await judgeLibraryTests(process.argv[3]);
    } else {
      await useEachTool();
      await surviveBadCalls();
      await repeat(Number(process.argv[3]));
    }
    assert.deepEqual(children(jvm()), []);
  } finally {
    await client.close();
  }
  assert.deepEqual(fs.readdirSync('.').filter(it => /^farkas\d/.test(it)), []);
}

main().catch(error => {
  console.error(error);
  process.exitCode = 1;
});
