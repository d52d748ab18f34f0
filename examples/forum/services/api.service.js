const { hash, timingSafeEqual } = require("node:crypto");
const { checkHealth, consoleRoute } = require("@residents/backbone/operations");
const ApiGateway = require("moleculer-web");

const { CONSOLE_PASSWORD } = process.env;
const digest = (text = "") => hash("sha256", text, "buffer");
const login = digest(
  `Basic ${Buffer.from(`admin:${CONSOLE_PASSWORD}`).toString("base64")}`,
);

function authorize(req, res) {
  if (CONSOLE_PASSWORD && timingSafeEqual(digest(req.headers.authorization), login))
    return { id: "admin" };
  res.setHeader("WWW-Authenticate", 'Basic realm="Console"');
}

async function answerHealth(_, res) {
  const { status } = await checkHealth(this.broker);
  res.writeHead(status === "unavailable" ? 503 : 200).end(status);
}

module.exports = {
  name: "api",
  mixins: [ApiGateway],
  settings: {
    ip: "127.0.0.1",
    routes: [
      {
        path: "/api",
        mappingPolicy: "restrict",
        aliases: { "REST topics": "topics", "POST replies": "replies.create" },
      },
      { path: "/health", mappingPolicy: "restrict", aliases: { "GET /": answerHealth } },
      consoleRoute({ authorize }),
    ],
  },
};
