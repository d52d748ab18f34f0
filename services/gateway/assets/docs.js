/** Swagger UI's own filter knows only the names of services. This one wants each word in a route's method, path or summary. */
function opsFilter(services, phrase) {
  const words = phrase.toLowerCase().split(" ");
  const fits = (route) => {
    const about = ["summary", "operationId"].map((name) =>
      route.getIn(["operation", name]),
    );
    const text = [route.get("method"), route.get("path"), ...about]
      .join(" ")
      .toLowerCase();
    return words.every((word) => text.includes(word));
  };
  return services
    .map((service) => service.update("operations", (routes) => routes.filter(fits)))
    .filter((service) => service.get("operations").size > 0);
}

const search = document.querySelector("input[type=search]");

const reference = window.SwaggerUIBundle({
  url: "/api/v1/openapi.json",
  dom_id: "#reference",
  deepLinking: true,
  docExpansion: "none",
  defaultModelsExpandDepth: 0,
  plugins: [() => ({ fn: { opsFilter } })],
  persistAuthorization: false,
  // Disables the external validator, so that this page sends nothing to other hosts.
  validatorUrl: null,
});

search.addEventListener("input", () => {
  const phrase = search.value.trim();
  reference.layoutActions.updateFilter(phrase);
  for (const service of reference.specSelectors.tags())
    reference.layoutActions.show(["operations-tag", service.get("name")], phrase !== "");
});

// Swagger UI has a dark mode, but does not detect the browser's preference.
const dark = matchMedia("(prefers-color-scheme: dark)");
const follow = () => document.documentElement.classList.toggle("dark-mode", dark.matches);
dark.addEventListener("change", follow);
follow();
