  "use strict";
  /** An element with properties and children; texts become text, never markup. */
  const make = (name, properties, ...children) => {
    const element = Object.assign(document.createElement(name), properties);
    element.append(...children);
    return element;
  };
  /** Replaces the content of the element with this id. */
  const show = (id, ...children) => document.getElementById(id).replaceChildren(...children);
  /** A column of numbers has a name that starts with #. A cell is a text, or a text with its class. */
  const table = (id, heads, rows, none) => {
    const cell = (kind, value, numeric) => {
      const [text, type] = Array.isArray(value) ? value : [value, ""];
      return make(kind, { textContent: text, className: [numeric ? "n" : "", type].join(" ").trim() });
    };
    const numeric = heads.map(head => head.startsWith("#"));
    show(id, rows.length === 0 ? make("p", { className: "soft", textContent: none })
      : make("table", {},
          make("tr", {}, ...heads.map((head, i) => cell("th", head.replace(/^#/, ""), numeric[i]))),
          ...rows.map(row => make("tr", {}, ...row.map((value, i) => cell("td", value, numeric[i]))))));
  };
  /** The JSON at a path. */
  const get = async path => {
    const answer = await fetch(path);
    if (!answer.ok) throw new Error(path + ": status " + answer.status);
    return answer.json();
  };
