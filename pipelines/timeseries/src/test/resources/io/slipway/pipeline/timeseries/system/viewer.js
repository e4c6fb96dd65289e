// PageTest's viewer. It does the steps in the address's query, each when the page rests, and logs what it sees.
/* global document, location, history, MouseEvent, MutationObserver, CanvasRenderingContext2D */
/* global DataTransfer, DragEvent, HTMLAnchorElement */
const at = id => document.getElementById(id);
const log = document.body.appendChild(document.createElement("pre"));
const steps = location.search.slice(1).split(",").filter(Boolean);

const { fillText, clearRect } = CanvasRenderingContext2D.prototype;
Object.assign(CanvasRenderingContext2D.prototype, {
  clearRect(...area) {
    this.canvas.dataset.texts = "|";
    clearRect.apply(this, area);
  },
  fillText(text, ...place) {
    this.canvas.dataset.texts += `${text}|`;
    fillText.call(this, text, ...place);
  },
});

/** For the middle of each twelfth of the first chart, whether it has the blue of the first series. */
function ink() {
  const over = document.querySelector(".u-over"), canvas = document.querySelector(".uplot canvas");
  if (!over) return "no chart";
  return Array.from({ length: 12 }, (unused, i) => {
    const { data } = canvas.getContext("2d").getImageData(over.offsetLeft + (i + 0.4) * over.offsetWidth / 12, 0, 6, over.offsetHeight);
    return data.some((red, n) => n % 4 === 0 && data[n + 3] > 100 && data[n + 2] - red > 100) ? "#" : "_";
  }).join("");
}

const actions = {
  drag() {
    const over = document.querySelector(".u-over"), box = over.getBoundingClientRect();
    for (const [type, share] of [["mouseenter", 0.1], ["mousedown", 0.1], ["mousemove", 0.2], ["mouseup", 0.2]]) {
      over.dispatchEvent(new MouseEvent(type, { bubbles: true, clientX: box.left + share * box.width, clientY: box.top + 50, movementX: 1 }));
    }
  },
  add() {
    at("more").selectedIndex = 1;
    at("more").dispatchEvent(new Event("change", { bubbles: true }));
  },
  /** Drops a file, and takes the first choice of each question. */
  drop() {
    const dataTransfer = new DataTransfer();
    const rows = [1, 2, 3, 4, 5].map(day => `2025-03-0${day} 12:00,<i>north</i>,${day}\n`).join("");
    dataTransfer.items.add(new File([`time,site,kw\n${rows}broken,a,6\n`], "meter.csv"));
    new MutationObserver(() => {
      const form = at("load-body").querySelector("form");
      if (!form) return;
      log.append(`asked: ${at("load-state").textContent} ${at("load-body").textContent}\n`);
      form.querySelector("button").click();
    }).observe(at("load-body"), { childList: true });
    document.body.dispatchEvent(new DragEvent("drop", { bubbles: true, dataTransfer }));
  },
  save() {
    URL.createObjectURL = blob => blob.text().then(text => log.append(`saved: ${text.replaceAll("\r\n", "|")}\n`));
    HTMLAnchorElement.prototype.click = () => {};
    at("save").click();
  },
  back: () => history.back(),
  reset: () => at("unzoom").click(),
  remove: () => document.querySelector("#charts button").click(),
  stray: () => document.querySelector("#strays button").click(),
};

let last = "open";
new MutationObserver(() => {
  if (at("work").classList.contains("busy")) return;
  log.append(`status: ${at("live-text").textContent}\n`);
  if (last === "open") at("live").click();
  const titles = [...document.querySelectorAll("#charts h2 span")].map(title => title.textContent);
  log.append(`${last}: ${titles.join(" + ")}; ${at("tile-points").textContent} points; ${ink()}; ${location.hash}\n`);
  last = steps.shift();
  actions[last]?.();
}).observe(at("work"), { attributeFilter: ["class"] });
