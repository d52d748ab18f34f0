// The search of the event reference, and links to single events.
const find = document.querySelector(".find");
find.hidden = false;
find.addEventListener("input", ({ target }) => {
  const words = target.value.toLowerCase().split(" ");
  for (const event of document.querySelectorAll(".event")) {
    const text = event.textContent.toLowerCase();
    event.hidden = !words.every((word) => text.includes(word));
  }
  for (const group of document.querySelectorAll("section"))
    group.hidden = !group.querySelector(".event:not([hidden])");
  const found = document.querySelectorAll(".event:not([hidden])").length;
  document.querySelector("[role=status]").textContent = found ? "" : "No event matches.";
});

const openLinked = () =>
  document.querySelector(".event:target")?.setAttribute("open", "");
addEventListener("hashchange", openLinked);
addEventListener("load", openLinked);
