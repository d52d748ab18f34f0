/**
 * Returns the services with only those routes whose method, path, summary or id contain all words of the search phrase.
 * It replaces Swagger UI's own operations filter (`opsFilter`), which searches only the names of services.
 */
function opsFilter(services, phrase) {
  const words = phrase.toLowerCase().split(" ");
  const matchesAllWords = (route) => {
    const operationTexts = ["summary", "operationId"].map((name) =>
      route.getIn(["operation", name]),
    );
    const text = [route.get("method"), route.get("path"), ...operationTexts]
      .join(" ")
      .toLowerCase();
    return words.every((word) => text.includes(word));
  };
  return services
    .map((service) =>
      service.update("operations", (routes) => routes.filter(matchesAllWords)),
    )
    .filter((service) => service.get("operations").size > 0);
}

const searchInput = document.querySelector("input[type=search]");

const swaggerUi = window.SwaggerUIBundle({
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

searchInput.addEventListener("input", () => {
  const phrase = searchInput.value.trim();
  swaggerUi.layoutActions.updateFilter(phrase);
  for (const service of swaggerUi.specSelectors.tags())
    swaggerUi.layoutActions.show(["operations-tag", service.get("name")], phrase !== "");
});

// Swagger UI has a dark mode but does not detect the browser's preference, so this script switches the mode.
const darkModeQuery = matchMedia("(prefers-color-scheme: dark)");
const applyColourScheme = () =>
  document.documentElement.classList.toggle("dark-mode", darkModeQuery.matches);
darkModeQuery.addEventListener("change", applyColourScheme);
applyColourScheme();
