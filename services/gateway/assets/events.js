// The script of the page /docs/events. It filters the events by the search words, and expands the event that the URL
// links to.
const searchField = document.querySelector(".find");
searchField.hidden = false;
searchField.addEventListener("input", ({ target }) => {
  const words = target.value.toLowerCase().split(" ");
  for (const event of document.querySelectorAll(".event")) {
    const text = event.textContent.toLowerCase();
    event.hidden = !words.every((word) => text.includes(word));
  }
  for (const group of document.querySelectorAll("section"))
    group.hidden = !group.querySelector(".event:not([hidden])");
  const matchCount = document.querySelectorAll(".event:not([hidden])").length;
  document.querySelector("[role=status]").textContent = matchCount
    ? ""
    : "No event matches.";
});

const openLinkedEvent = () =>
  document.querySelector(".event:target")?.setAttribute("open", "");
addEventListener("hashchange", openLinkedEvent);
addEventListener("load", openLinkedEvent);
