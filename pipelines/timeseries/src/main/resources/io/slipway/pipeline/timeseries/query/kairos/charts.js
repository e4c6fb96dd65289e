// The bars and the map, and what all charts share.
export const MOST_GROUPS = 6;
export const number = new Intl.NumberFormat(undefined,
  { maximumFractionDigits: 0, maximumSignificantDigits: 6, roundingPriority: "morePrecision" });
export const color = index => `var(--c${Math.min(index, MOST_GROUPS)})`;
export const at = id => document.getElementById(id);

export function html(name, parent, text) {
  const made = document.createElement(name);
  if (text !== undefined) made.textContent = text;
  if (parent) parent.append(made);
  return made;
}

function nothing(parent, text) {
  parent.replaceChildren();
  html("div", parent, text).className = "nothing";
}

export const tip = {
  show(event, title, lines) {
    const box = document.getElementById("tip");
    box.replaceChildren();
    html("strong", box, title);
    for (const line of lines) {
      const row = html("div", box);
      if (line.color) html("i", row).style.background = line.color;
      row.append(line.name);
      html("span", row, line.value);
    }
    box.hidden = false;
    const width = box.offsetWidth, height = box.offsetHeight;
    box.style.left = `${Math.max(8, Math.min(event.clientX + 14, innerWidth - width - 8))}px`;
    box.style.top = `${Math.max(8, Math.min(event.clientY + 14, innerHeight - height - 8))}px`;
  },
  hide() {
    document.getElementById("tip").hidden = true;
  },
};

/** A bar for each entry: [{name, value}]. */
export function bars(parent, entries) {
  parent.replaceChildren();
  if (!entries.length) return nothing(parent, "no points in this time range");
  const most = Math.max(...entries.map(e => Math.abs(e.value)), 1e-9);
  for (const [index, entry] of entries.entries()) {
    const row = html("div", parent);
    row.className = "bar";
    html("b", row, entry.name).title = entry.name;
    const bar = html("i", html("div", row));
    bar.style.width = `${Math.max(0.5, 100 * Math.abs(entry.value) / most)}%`;
    bar.style.background = color(index);
    html("span", row, number.format(entry.value));
  }
}

/**
 * Cells with counts: {columns, rows, south, west, north, east, cells: [[column, row, count]], spots}.
 * Each spot, {south, west, north, east, points}, gets a frame with its number of points.
 */
export function heat(canvas, grid) {
  const middle = (grid.north + grid.south) / 2 * Math.PI / 180;
  const ratio = (grid.north - grid.south) / Math.max(1e-9, (grid.east - grid.west) * Math.cos(middle));
  const width = Math.min(520, canvas.parentElement.clientWidth || 520);
  const height = Math.round(width * Math.max(0.4, Math.min(1.3, ratio)));
  const scale = devicePixelRatio || 1;
  canvas.width = width * scale;
  canvas.height = height * scale;
  canvas.style.aspectRatio = `${width} / ${height}`;
  const paint = canvas.getContext("2d");
  paint.setTransform(scale, 0, 0, scale, 0, 0);
  paint.clearRect(0, 0, width, height);
  const style = getComputedStyle(document.documentElement);
  const rgb = name => style.getPropertyValue(name).split(",").map(Number);
  const low = rgb("--heat-low"), high = rgb("--heat-high");
  const most = Math.max(...grid.cells.map(cell => cell[2]), 1);
  const w = width / grid.columns, h = height / grid.rows;
  for (const [column, row, count] of grid.cells) {
    const share = most === 1 ? 1 : Math.log(count) / Math.log(most);
    paint.fillStyle = `rgb(${low.map((from, i) => Math.round(from + (high[i] - from) * share)).join(",")})`;
    paint.beginPath();
    paint.roundRect(column * w + 0.5, height - (row + 1) * h + 0.5, Math.max(1, w - 1), Math.max(1, h - 1), Math.min(2, w / 4));
    paint.fill();
  }
  for (const spot of grid.spots) frame(paint, grid, spot, width, height);
  const counts = new Map(grid.cells.map(cell => [cell[1] * grid.columns + cell[0], cell[2]]));
  canvas.onmousemove = event => {
    const box = canvas.getBoundingClientRect();
    const column = Math.floor((event.clientX - box.left) / box.width * grid.columns);
    const row = grid.rows - 1 - Math.floor((event.clientY - box.top) / box.height * grid.rows);
    const latitude = grid.south + (row + 0.5) / grid.rows * (grid.north - grid.south);
    const longitude = grid.west + (column + 0.5) / grid.columns * (grid.east - grid.west);
    tip.show(event, `${latitude.toFixed(3)}, ${longitude.toFixed(3)}`,
      [{ name: "points", value: number.format(counts.get(row * grid.columns + column) ?? 0) }]);
  };
  canvas.onmouseleave = tip.hide;
  return most;
}

function frame(paint, grid, spot, width, height) {
  const x = degrees => (degrees - grid.west) / (grid.east - grid.west) * width;
  const y = degrees => (grid.north - degrees) / (grid.north - grid.south) * height;
  const left = x(spot.west), top = y(spot.north), wide = x(spot.east) - left, high = y(spot.south) - top;
  paint.strokeStyle = paint.fillStyle = getComputedStyle(document.documentElement).getPropertyValue("--c1");
  paint.lineWidth = 2;
  paint.strokeRect(left, top, wide, high);
  paint.font = "600 11px system-ui, sans-serif";
  paint.fillText(number.format(spot.points), left + wide + 3, top + high / 2 + 4);
}
