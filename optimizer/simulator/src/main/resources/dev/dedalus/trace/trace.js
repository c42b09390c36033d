
"use strict";
// Draws the document in #trace. Its strings enter the page only as text nodes.
// Only the events near the visible part are in the DOM, so long runs scroll as fast as short ones.

const byId = id => document.getElementById(id);
const trace = JSON.parse(byId("trace").textContent);
const {events, facts, rules} = trace;

const GUTTER = 56, LINE = 17, PADDING = 6, TEXT_WIDTH_MIN = 420, MARGIN = 400;
const COLORS = 8, INLINE_MAX = 12, LIST_MAX = 200, OPEN_MAX = 14, OPEN_DEPTH_MAX = 6, CHIPS_MAX = 40;
const ORIGINS = {
  request: "sent by a client", timer: "a timer fired", initial: "an init row", recovered: "recovered from disk",
  constant: "constant", rows: "a message with these rows", built_in: "sent by the service itself or its router",
  updates: "the stored row with these updates", observed: "observed by the test",
  unanswered: "every request of a test without assertions must get a reply",
  unknown: "the derivation is not available",
};

function element(tag, className, ...children) {
  const made = document.createElement(tag);
  if (className) made.className = className;
  made.append(...children);
  return made;
}

function shape(tag, className, attributes, ...children) {
  const made = document.createElementNS("http://www.w3.org/2000/svg", tag);
  made.setAttribute("class", className);
  for (const [name, value] of Object.entries(attributes)) made.setAttribute(name, value);
  made.append(...children);
  return made;
}

function button(className, text, action) {
  const made = element("button", className, text);
  made.addEventListener("click", click => { click.stopPropagation(); action(); });
  return made;
}

// ---- The model: lanes, arrows and the intervals in which nodes are down.

const CLIENTS = 0;
const lanes = ["clients", ...trace.nodes.map(node => node.name)];
const laneOfProcess = new Map(trace.nodes.map((node, i) => [node.name, i + 1]));
const lanesOfNode = new Map();
trace.nodes.forEach((node, i) => lanesOfNode.set(node.logical, [...lanesOfNode.get(node.logical) ?? [], i + 1]));
const laneWidth = Math.min(150, Math.max(76, 12 + 7.5 * lanes.reduce((most, name) => Math.max(most, name.length), 0)));
const diagramWidth = GUTTER + lanes.length * laneWidth;
const x = lane => GUTTER + (lane + 0.5) * laneWidth;

const relationOf = id => facts[id].text.match(/^[^(@]*/)[0];
const shardOf = event => event.shard ? `shard ${event.shard[0]} of ${event.shard[1]}` : "";
const laneOf = event => laneOfProcess.get(event.node) ?? CLIENTS;
const laneOfTarget = target => lanesOfNode.get(target)?.[0] ?? CLIENTS;
const changes = event => (event.added?.length ?? 0) + (event.removed?.length ?? 0);

const colors = new Map();
const sentIn = new Map();
const arrows = [];
const outages = [];

function buildArrows() {
  const open = new Map();
  events.forEach((event, i) => {
    for (const id of event.kind === "violation" ? [] : [...event.takes, ...event.sends]) {
      if (!colors.has(relationOf(id))) colors.set(relationOf(id), "c" + colors.size % COLORS);
    }
    for (const id of event.kind === "violation" ? [] : event.takes) {
      const from = sentIn.get(id) ?? facts[id].event;
      const lost = event.kind === "loss";
      open.delete(id);
      if (from !== i) {
        arrows.push({id, from, to: i, lane: lost ? laneOfTarget(event.nodes[0]) : laneOf(event), lost});
      }
    }
    event.sends.forEach((id, k) => {
      sentIn.set(id, i);
      if (event.kind === "request") return;
      const arrow = {id, from: i, to: i, lane: laneOfTarget(event.to[k])};
      if (arrow.lane === CLIENTS) arrows.push(arrow);
      else open.set(id, {...arrow, open: true});
    });
  });
  open.forEach(arrow => arrows.push(arrow));
}

function buildOutages() {
  let down = [];
  events.forEach((event, i) => {
    if (event.kind === "crash") {
      for (const lane of lanesOfNode.get(event.nodes[0])) {
        down.push({lane, shard: shardOf(event), count: event.shard?.[1] ?? 1, from: i, to: events.length});
        outages.push(down.at(-1));
      }
    } else if (event.kind === "start") {
      // After a split, the node starts in the children of the shard in which it stopped.
      const ends = one => one.lane === laneOf(event) && (one.shard === shardOf(event) || one.count < event.shard?.[1]);
      down.filter(ends).forEach(one => one.to = i);
      down = down.filter(one => !ends(one));
    }
  });
}

// ---- The view: the selection, the filters, and the position of each visible event.

const view = {event: -1, fact: -1, hidden: new Set(), causeFacts: new Set(), causeEvents: new Set()};
let visible = [], tops = [0], slots = new Map();

function findCauses() {
  view.causeFacts = new Set(view.fact < 0 ? [] : [view.fact]);
  view.causeEvents = new Set();
  for (const id of view.causeFacts) {
    if (facts[id].origin !== "constant") view.causeEvents.add(facts[id].event);
    if (sentIn.has(id)) view.causeEvents.add(sentIn.get(id));
    facts[id].from.forEach(premise => view.causeFacts.add(premise));
  }
}

function eventFilter() {
  const shard = byId("shard").value, words = byId("search").value.toLowerCase();
  const onlyCauses = byId("causes").checked && view.fact >= 0;
  const mentions = text => text.toLowerCase().includes(words);
  return (event, i) => {
    if (i === view.event) return true;
    if (shard && event.shard && shardOf(event) !== shard) return false;
    if (words && !mentions(event.text) && !rowsOf(event).some(id => mentions(facts[id].text))) return false;
    if (event.kind !== "step" && event.kind !== "loss" && event.kind !== "request") return true;
    if (onlyCauses) return view.causeEvents.has(i);
    return changes(event) > 0 || event.failed
      || [...event.takes, ...event.sends].some(id => !view.hidden.has(relationOf(id)));
  };
}

const rowsOf = event => [...event.added ?? [], ...event.removed ?? [], ...event.derived ?? []];

function layOut() {
  const shows = eventFilter();
  visible = events.map((event, i) => i).filter(i => shows(events[i], i));
  slots = new Map(visible.map((i, slot) => [i, slot]));
  tops = [0];
  for (const i of visible) tops.push(tops.at(-1) + PADDING + LINE * (changes(events[i]) ? 2 : 1));
  byId("canvas").style.height = tops.at(-1) + 24 + "px";
  byId("count").textContent = visible.length === events.length
    ? `${events.length} events` : `${visible.length} of ${events.length} events`;
  draw();
}

/** The first index of a sorted array whose value is at least the given one. */
function lowerBound(sorted, value) {
  let low = 0, high = sorted.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (sorted[middle] < value) low = middle + 1; else high = middle;
  }
  return low;
}

/** The height of an event, or of the place at which a filter hides it. */
const y = i => tops[lowerBound(visible, i)] + (slots.has(i) ? PADDING / 2 + LINE / 2 : 0);

// ---- The diagram.

function draw() {
  const scroller = byId("scroller");
  const top = Math.max(0, scroller.scrollTop - MARGIN);
  const bottom = Math.min(tops.at(-1) + 24, scroller.scrollTop + scroller.clientHeight + MARGIN);
  const shown = visible.slice(Math.max(0, lowerBound(tops, top) - 1), lowerBound(tops, bottom));
  byId("rows").replaceChildren(...shown.map(drawRow));
  const diagram = byId("diagram"), parts = document.createDocumentFragment();
  diagram.style.top = top + "px";
  diagram.setAttribute("width", diagramWidth);
  diagram.setAttribute("height", Math.max(0, bottom - top));
  diagram.setAttribute("viewBox", `0 0 ${diagramWidth} ${Math.max(0, bottom - top)}`);
  const at = i => y(i) - top;
  lanes.forEach((name, lane) => parts.append(shape("line", "lane", {x1: x(lane), x2: x(lane), y1: 0, y2: bottom - top})));
  const first = shown[0] ?? 0, last = shown.at(-1) ?? -1, shard = byId("shard").value;
  for (const {lane, from, to} of outages.filter(one => !shard || one.shard === shard)) {
    if (from <= last && to >= first) parts.append(shape("line", "down", {x1: x(lane), x2: x(lane), y1: at(from), y2: at(to)}));
  }
  for (const arrow of arrows) {
    if (arrow.from <= last && arrow.to >= first && showsArrow(arrow)) parts.append(drawArrow(arrow, at));
  }
  shown.forEach(i => parts.append(...drawMarks(events[i], at(i))));
  diagram.replaceChildren(parts);
}

const isCause = arrow => arrow.id === view.fact || (view.causeFacts.has(arrow.id) && view.causeEvents.has(arrow.to));

function showsArrow(arrow) {
  if (!slots.has(arrow.from) || !slots.has(arrow.to)) return false;
  return isCause(arrow) || !(view.hidden.has(relationOf(arrow.id)) || (byId("causes").checked && view.fact >= 0));
}

function drawArrow(arrow, at) {
  const x1 = x(laneOf(events[arrow.from])), y1 = at(arrow.from);
  let x2 = x(arrow.lane), y2 = at(arrow.to);
  if (arrow.open) {
    x2 = x1 + (Math.sign(x2 - x1) || 1) * Math.min(laneWidth * 0.4, 14 + Math.abs(x2 - x1) / 6);
    y2 = y1 + 9;
  }
  // A message of a node to itself bends away from the lane.
  const bendX = (x1 + x2) / 2 + (x1 === x2 ? laneWidth * 0.45 : 0), bendY = (y1 + y2) / 2;
  const angle = Math.atan2(y2 - bendY, x2 - bendX), gap = arrow.lane === CLIENTS || arrow.open ? 0 : 5;
  const tipX = x2 - gap * Math.cos(angle), tipY = y2 - gap * Math.sin(angle);
  const d = `M${x1} ${y1}Q${bendX} ${bendY} ${tipX} ${tipY}`;
  const state = [arrow.lost && "lost", arrow.open && "open", view.fact >= 0 && (isCause(arrow) ? "cause" : "other")];
  const note = arrow.lost ? " (lost)" : arrow.open ? " (in flight at the end)" : "";
  const group = shape("g", ["arrow", colors.get(relationOf(arrow.id)), ...state].filter(Boolean).join(" "), {},
    shape("title", "", {}, facts[arrow.id].text + note), shape("path", "shaft", {d}), shape("path", "reach", {d}));
  if (!arrow.lost && !arrow.open) {
    const transform = `translate(${tipX} ${tipY}) rotate(${angle * 180 / Math.PI})`;
    group.append(shape("path", "head", {d: "M0 0L-8 3.5L-8 -3.5Z", transform}));
  }
  group.addEventListener("click", () => go({fact: arrow.id}));
  return group;
}

function drawMarks(event, cy) {
  const cross = (lane, r) => shape("path", "cross",
    {d: `M${x(lane) - r} ${cy - r}l${2 * r} ${2 * r}m0 ${-2 * r}l${-2 * r} ${2 * r}`});
  const dot = (className, lane) => shape("circle", "dot " + className, {cx: x(lane), cy, r: 4});
  const rule = () => shape("line", "fault", {x1: GUTTER, x2: diagramWidth - 8, y1: cy, y2: cy});
  switch (event.kind) {
    case "crash": return lanesOfNode.get(event.nodes[0]).map(lane => cross(lane, 6));
    case "loss": return [cross(laneOfTarget(event.nodes[0]), 3)];
    case "note": return [rule()];
    case "violation": return [rule(), dot("violation", CLIENTS)];
    case "start": return [dot("start", laneOf(event))];
    default: return [event.failed ? cross(laneOf(event), 6) : dot(changes(event) ? "stores" : "", laneOf(event))];
  }
}

function inlineFacts(ids, classOf, prefix, textOf = id => facts[id].text) {
  const parts = ids.slice(0, INLINE_MAX).flatMap(id => {
    const text = element("span", classOf(id), prefix + textOf(id));
    text.addEventListener("click", click => { click.stopPropagation(); go({fact: id}); });
    return [text, "  "];
  });
  return ids.length > INLINE_MAX ? [...parts, `and ${ids.length - INLINE_MAX} more  `] : parts;
}

function drawRow(i) {
  const event = events[i], colorOf = id => colors.get(relationOf(id));
  const line = element("div", "line");
  if (event.millis !== undefined) line.append(element("span", "soft", `${event.millis} ms `));
  if (event.node && event.takes.length + event.sends.length > 0 && !event.failed) {
    if (event.shard) line.append(element("span", "soft", `shard ${event.shard.join("/")} `));
    if (event.kind === "start") line.append("starts  ");
    const causesFirst = ids => [true, false].flatMap(cause => ids.filter(id => view.causeFacts.has(id) === cause));
    const withoutAddress = id => facts[id].text.replace(/^([^(@]*)@[^(]*/, "$1");
    if (event.takes.length) line.append("takes ", ...inlineFacts(causesFirst(event.takes), colorOf, "", withoutAddress));
    if (event.sends.length) line.append("sends ", ...inlineFacts(causesFirst(event.sends), colorOf, ""));
  } else {
    line.append(event.text, ...event.kind === "violation" ? [": ", ...inlineFacts(event.takes, () => "", "")] : []);
  }
  const state = i === view.event ? " selected" : view.causeEvents.has(i) && !byId("causes").checked ? " cause" : "";
  const row = element("div", "row " + event.kind + state, element("span", "number", String(i)), line);
  if (changes(event)) {
    row.append(element("div", "",
      ...inlineFacts(event.added, () => "added", "+"), ...inlineFacts(event.removed, () => "removed", "−")));
  }
  const slot = slots.get(i);
  row.style.top = tops[slot] + "px";
  row.style.height = tops[slot + 1] - tops[slot] + "px";
  row.style.paddingLeft = diagramWidth + "px";
  row.addEventListener("click", () => go({event: i}));
  return row;
}

// ---- The details of the selected event, and the derivation of the selected row.

const factButton = (id, className = "") => button("fact " + className, facts[id].text, () => go({fact: id}));

/** Lists some rows, and further ones on request. */
function factList(ids, className) {
  const list = element("ul");
  const addFrom = start => {
    ids.slice(start, start + LIST_MAX).forEach(id =>
      list.append(element("li", "", factButton(id, className ?? colors.get(relationOf(id))))));
    const left = ids.length - start - LIST_MAX;
    if (left > 0) {
      const more = element("li", "", button("link", `${left} more`, () => { more.remove(); addFrom(start + LIST_MAX); }));
      list.append(more);
    }
  };
  addFrom(0);
  return list;
}

function storedAfter(last) {
  const state = new Set();
  for (const event of events.slice(0, last + 1)) {
    if (event.node !== events[last].node || shardOf(event) !== shardOf(events[last])) continue;
    if (event.kind === "start") state.clear();
    event.removed.forEach(id => state.delete(id));
    event.added.forEach(id => state.add(id));
  }
  return [...state].sort((a, b) => facts[a].text.localeCompare(facts[b].text, "en", {numeric: true}));
}

function eventDetails(i) {
  const event = events[i];
  const place = [event.node, shardOf(event), event.millis === undefined ? "" : `at ${event.millis} ms`].filter(Boolean);
  const parts = [element("h2", "", [`Event ${i}`, ...place].join(", "))];
  if (!event.node || event.kind === "start" || event.failed) parts.push(element("p", "", event.text));
  const takes = {loss: "Lost", violation: "Offending rows"}[event.kind] ?? "Takes";
  const groups = [[takes, event.takes], ["Sends", event.sends], ["Stores", event.added, "added"],
    ["Deletes", event.removed, "removed"], ["Derives without storing", event.derived, ""]];
  for (const [title, ids, className] of groups) {
    if (ids?.length) parts.push(element("h3", "", title), factList(ids, className));
  }
  if (event.added) {
    const stored = storedAfter(i);
    parts.push(element("details", "", element("summary", "", `All ${stored.length} stored rows after this step`),
      factList(stored, "")));
  }
  return parts;
}

function treeNode(id, depth) {
  const fact = facts[id], item = element("li", fact.origin === "constant" ? "constant" : "", factButton(id));
  if (fact.origin === "constant" && depth > 0) return {item, id, depth};
  const rule = rules[fact.rule], event = events[fact.event];
  const why = !rule ? ORIGINS[fact.origin] : rule.line ? `${rule.file.replace(/.*\//, "")}:${rule.line}` : "generated by the plan";
  const where = button("link", `event ${fact.event}` + (event.node ? ` on ${event.node}` : ""), () => go({event: fact.event}));
  const source = element("span", "", why);
  if (rule?.file) source.title = rule.file;
  item.append(element("div", "why", where, " · ", source));
  const body = element("div");
  body.hidden = true;
  const toggle = button("toggle", "▸", () => body.hidden ? open() : show(false));
  const show = shown => {
    body.hidden = !shown;
    toggle.textContent = shown ? "▾" : "▸";
    toggle.setAttribute("aria-expanded", shown);
  };
  let children;
  const open = () => {
    if (!children) {
      children = fact.from.map(premise => treeNode(premise, depth + 1));
      if (rule) body.append(element("code", "rule", rule.text));
      if (fact.where) body.append(element("div", "why", "where ", element("code", "", fact.where.join(", "))));
      body.append(element("ul", "", ...children.map(child => child.item)));
      if (fact.more) body.append(element("div", "why", `and ${fact.more} more facts`));
    }
    show(true);
    return children;
  };
  if (!rule && fact.from.length === 0) return {item, id, depth};
  show(false);
  item.prepend(toggle);
  item.append(body);
  return {item, id, depth, open};
}

/** Opens the nearest causes, each once. The reader opens the others. */
function derivationTree(id) {
  const queue = [treeNode(id, 0)], opened = new Set();
  for (const node of queue) {
    if (node.open && node.depth < OPEN_DEPTH_MAX && opened.size < OPEN_MAX && !opened.has(node.id)) {
      opened.add(node.id);
      queue.push(...node.open());
    }
  }
  return element("ul", "tree", queue[0].item);
}

function drawDetails() {
  const parts = view.fact < 0 ? [] : [element("h2", "", "Derivation"), derivationTree(view.fact)];
  if (view.event >= 0) parts.push(...eventDetails(view.event));
  if (view.fact < 0) {
    parts.push(element("p", "soft", "Select an event to see its rows. Select a row or a message to see its derivation."));
  }
  byId("details").replaceChildren(...parts);
  byId("details").scrollTop = 0;
}

// ---- Navigation. The selection is in the address, so the browser's back button and links work.

function go(selection) {
  const causes = byId("causes").checked && selection.fact !== undefined ? {causes: 1} : {};
  location.hash = new URLSearchParams({...selection, ...causes}).toString();
}

function readAddress() {
  const address = new URLSearchParams(location.hash.slice(1));
  const index = (name, list) => /^\d+$/.test(address.get(name)) && list[+address.get(name)] ? +address.get(name) : -1;
  const event = index("event", events), fact = index("fact", facts);
  const previous = view.event, offset = previous < 0 ? 0 : y(previous) - byId("scroller").scrollTop;
  // An event that is selected among the causes of a row leaves that row selected.
  const staysAmongCauses = event >= 0 && byId("causes").checked && view.fact >= 0;
  if (!staysAmongCauses) view.fact = fact >= 0 || event >= 0 ? fact : trace.violations[0] ?? -1;
  view.event = event >= 0 ? event : view.fact >= 0 ? facts[view.fact].event : -1;
  if (address.has("causes")) byId("causes").checked = true;
  findCauses();
  layOut();
  drawDetails();
  if (event >= 0 && staysAmongCauses) byId("details").querySelectorAll("h2")[1].scrollIntoView();
  reveal(previous === view.event ? offset : undefined);
}

/** Scrolls to the selected event, unless it is in view. */
function reveal(offset) {
  const scroller = byId("scroller");
  if (view.event >= 0) {
    const at = y(view.event);
    if (offset !== undefined) scroller.scrollTop = at - offset;
    if (at < scroller.scrollTop + LINE || at > scroller.scrollTop + scroller.clientHeight - 4 * LINE) {
      scroller.scrollTop = at - scroller.clientHeight / 2;
    }
  }
  draw();
}

function filter() {
  layOut();
  reveal();
}

function drawHeader() {
  document.title = `${trace.test}: trace`;
  byId("test").textContent = trace.test;
  byId("verdict").textContent = trace.verdict;
  byId("verdict").className = trace.verdict === "ok" ? "good" : "bad";
  byId("reason").textContent = trace.reason ?? "";
  byId("command").textContent = trace.command;
  byId("omissions").append(...trace.omissions.map(text => element("p", "", text)));
  for (const [relation, color] of [...colors].slice(0, CHIPS_MAX)) {
    const chip = button(color, relation, () => {
      if (!view.hidden.delete(relation)) view.hidden.add(relation);
      chip.setAttribute("aria-pressed", !view.hidden.has(relation));
      filter();
    });
    chip.title = "Show or hide";
    chip.setAttribute("aria-pressed", true);
    byId("relations").append(chip);
  }
  const shards = [...new Set(events.map(shardOf))].filter(Boolean);
  byId("shard").append(new Option("All shards", ""), ...shards.map(shard => new Option(shard, shard)));
  byId("shard").hidden = shards.length === 0;
  lanes.forEach((name, lane) => {
    const label = element("span", "", name);
    label.title = name;
    label.style.left = x(lane) + "px";
    label.style.maxWidth = laneWidth + "px";
    byId("lanes").append(label);
  });
  for (const id of ["lanes", "canvas"]) byId(id).style.minWidth = diagramWidth + TEXT_WIDTH_MIN + "px";
}

function moveSelection(key) {
  const step = {ArrowUp: -1, ArrowDown: 1}[key.key];
  const next = step && visible[view.event < 0 ? 0 : slots.get(view.event) + step];
  if (next !== undefined) {
    key.preventDefault();
    go({event: next});
  }
}

buildArrows();
buildOutages();
drawHeader();
byId("scroller").addEventListener("scroll", draw);
byId("scroller").addEventListener("keydown", moveSelection);
byId("search").addEventListener("input", filter);
byId("shard").addEventListener("change", filter);
byId("causes").addEventListener("change", filter);
addEventListener("resize", draw);
addEventListener("hashchange", readAddress);
readAddress();
