// Sorting, filtering, keys and the theme. Without this script, the pages still show everything.
'use strict';

/** Long tables start with this many rows; report.css has the same number. */
const FIRST_ROWS = 50;

const root = document.documentElement;
const all = (selector, within = document) => Array.from(within.querySelectorAll(selector));

/** Browsers may deny storage to pages from disk. */
function storedTheme(theme) {
  try {
    if (theme) localStorage.setItem('farkas-theme', theme);
    return localStorage.getItem('farkas-theme');
  } catch {
    return null;
  }
}

root.dataset.theme = storedTheme() || '';
root.classList.add('scripted');

function button(id, action) {
  const element = document.getElementById(id);
  element.hidden = false;
  element.addEventListener('click', action);
  return element;
}

function setUpTheme() {
  const dark = () =>
    root.dataset.theme ? root.dataset.theme === 'dark' : matchMedia('(prefers-color-scheme: dark)').matches;
  const label = () => (toggle.textContent = dark() ? 'Light mode' : 'Dark mode');
  const toggle = button('theme', () => {
    root.dataset.theme = dark() ? 'light' : 'dark';
    storedTheme(root.dataset.theme);
    label();
  });
  label();
}

function sortBy(table, head) {
  const order = new Intl.Collator('en', { numeric: true });
  const ascending = head.getAttribute('aria-sort') !== 'ascending';
  all('th[aria-sort]', table).forEach((each) => each.removeAttribute('aria-sort'));
  head.setAttribute('aria-sort', ascending ? 'ascending' : 'descending');
  const body = table.tBodies[0];
  const rows = Array.from(body.rows, (row) => {
    const cell = row.cells[head.cellIndex];
    return { row, key: cell.dataset.value ?? cell.textContent };
  });
  rows.sort((a, b) => order.compare(a.key, b.key) * (ascending ? 1 : -1));
  const sorted = document.createDocumentFragment();
  rows.forEach((each) => sorted.append(each.row));
  body.append(sorted);
}

function setUpTable(table) {
  for (const head of table.tHead.rows[0].cells) {
    const control = document.createElement('button');
    control.append(...head.childNodes);
    control.addEventListener('click', () => sortBy(table, head));
    head.append(control);
  }
  const count = table.tBodies[0].rows.length;
  const more = document.createElement('button');
  const showAll = () => {
    table.classList.add('whole');
    more.remove();
  };
  if (table.dataset.filter && count > FIRST_ROWS) {
    more.className = 'button more';
    more.textContent = `Show all ${count} rows`;
    more.addEventListener('click', showAll);
    table.parentElement.after(more);
  }
  if (table.dataset.filter && count > 10) {
    const input = document.createElement('input');
    input.type = 'search';
    input.placeholder = input.ariaLabel = table.dataset.filter;
    input.addEventListener('input', () => {
      showAll();
      const wanted = input.value.toLowerCase();
      for (const row of table.tBodies[0].rows) row.hidden = !row.textContent.toLowerCase().includes(wanted);
    });
    table.parentElement.before(input);
  }
}

/** On a large page, a panel's markup stands in a noscript element, which the browser keeps as text. */
function unpacked(panel) {
  const packed = panel?.querySelector(':scope > noscript');
  if (packed) panel.innerHTML = packed.textContent;
  return panel;
}

/** Copies the tests that a panel names to its end. */
function addTests(panel) {
  const ids = new Set(all('a.ref', panel).map((each) => each.hash.slice(1)));
  if (ids.size === 0 || panel.querySelector('.copies')) return;
  const copies = document.createElement('div');
  copies.className = 'copies';
  copies.appendChild(document.createElement('h3')).textContent = 'Tests and their inputs';
  for (const id of Array.from(ids).sort((a, b) => a.slice(1) - b.slice(1))) {
    const copy = copies.appendChild(unpacked(document.getElementById(id)).cloneNode(true));
    copy.removeAttribute('id');
    copy.className = 'test';
    copy.dataset.test = id;
  }
  panel.append(copies);
}

/** Makes room for a wide graph, and scrolls its entry to the middle. */
function showGraph(graph) {
  document.body.classList.toggle('wide', !!graph && graph.viewBox.baseVal.width > 0.42 * innerWidth);
  graph?.querySelector('.block').scrollIntoView({ block: 'nearest', inline: 'center' });
}

function setUpSource() {
  const marks = all('main a.mark');
  const aside = document.querySelector('aside');
  let current = null;

  function show() {
    const panel = unpacked(document.getElementById(location.hash.slice(1)));
    const own = marks.filter((each) => each.getAttribute('href') === location.hash);
    all('.current').forEach((each) => each.classList.remove('current'));
    own.forEach((each) => each.classList.add('current'));
    showGraph(panel?.querySelector('.flow'));
    if (!panel || !aside.contains(panel)) return;
    if (own.length > 0 && !own.includes(current)) current = own[0];
    const place = own.length > 0 ? current : document.getElementById('L' + panel.dataset.line);
    place?.scrollIntoViewIfNeeded ? place.scrollIntoViewIfNeeded() : place?.scrollIntoView({ block: 'nearest' });
    addTests(panel);
    aside.scrollTop = 0;
    panel.focus({ preventScroll: true });
  }

  const uncovered = (mark) => mark.matches('.open, .not-in-suite, .justified, .infeasible, .finding');

  function step(forward) {
    const ordered = forward ? marks : marks.slice().reverse();
    const after = ordered.indexOf(current) + 1;
    const next = [...ordered.slice(after), ...ordered.slice(0, after)].find(
      (each) => uncovered(each) && each.hash !== location.hash);
    next?.click();
  }

  document.addEventListener('click', (event) => {
    const link = event.target.closest('a');
    const copy = link?.matches('.ref') && link.closest('.panel').querySelector(`[data-test="${link.hash.slice(1)}"]`);
    if (copy) {
      event.preventDefault();
      copy.focus();
    } else if (link?.matches('.mark')) {
      current = link;
    }
  });
  document.addEventListener('keydown', (event) => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (event.key === 'n' || event.key === 'p') step(event.key === 'n');
    if (event.key === 'Escape') (current ?? marks[0])?.focus();
  });
  button('next', () => step(true)).disabled = !marks.some(uncovered);
  addEventListener('hashchange', show);
  show();
}

addEventListener('beforeprint', () => {
  all('details').forEach((each) => (each.open = true));
  all('.panel').forEach(unpacked);
});

document.addEventListener('DOMContentLoaded', () => {
  setUpTheme();
  button('print', () => print());
  all('table.sortable').forEach(setUpTable);
  if (document.body.classList.contains('source')) setUpSource();
});
