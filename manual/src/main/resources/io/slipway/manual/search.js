// Ranks the sections for a question. SearchIndex.java describes the index, and does the same for 'slipway help'.
window.manualSearch = index => {
  const [stems, weights] = [new Map(), new Map()];
  for (const [kind, key, value] of index.split('\n').map(line => line.split('\t'))) {
    ({ w: stems, t: weights })[kind]?.set(key, value);
  }
  // A word that the manual lacks may be unfinished or have another ending, so up to three letters are dropped.
  const stem = word => {
    let known = stems.get(word);
    for (let end = word.length; known === undefined && end >= Math.max(4, word.length - 3); end--) {
      known = stems.get([...stems.keys()].find(other => other.startsWith(word.slice(0, end))));
    }
    return known;
  };
  // Returns the stems of the question, and the numbers of the sections that have one, the best first.
  return question => {
    const words = question.toLowerCase().replace(/\b([a-z]+n['’]t|cannot)\b/g, 'not').match(/[a-z0-9]+/g) ?? [];
    const found = words.map(stem).filter(Boolean);
    const scores = new Map();
    for (const term of new Set([...found, ...found.slice(1).map((one, i) => `${found[i]} ${one}`)])) {
      for (const entry of weights.get(term)?.split(' ') ?? []) {
        const [section, weight] = entry.split(':').map(Number);
        scores.set(section, (scores.get(section) ?? 0) + weight);
      }
    }
    const ranked = [...scores].sort(([a, one], [b, other]) => other - one || a - b);
    return { stems: found, sections: ranked.map(([section]) => section) };
  };
};
