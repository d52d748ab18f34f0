# One image for every kind of node; SERVICES says which services a container runs.
FROM node:26-bookworm-slim AS packages
WORKDIR /app
COPY package.json package-lock.json ./
COPY mixins/package.json mixins/
# The image has its own Node, and never downloads a MongoDB.
RUN npm pkg delete dependencies.node dependencies.mongodb-memory-server-core && npm ci --omit=dev --ignore-scripts

FROM packages AS build
# The portal is built from development packages.
RUN npm ci --ignore-scripts
COPY . .
# The same build as in the package, with the third-party notices in LICENSES.txt.
RUN node --disable-warning=ExperimentalWarning scripts/build/build-product.ts
# Operators' jobs name the tools as a checkout does: node scripts/backup.ts.
RUN cd dist/scripts && for tool in *.js; do ln -s "$tool" "${tool%.js}.ts"; done && ln -s residents.mjs residents
# The build keeps the modes of the checkout, which a strict umask has closed to the user node.
RUN chmod -R a+rX dist

FROM node:26-bookworm-slim
ENV NODE_ENV=production HOST=0.0.0.0 IN_CONTAINER=true PATH=$PATH:/app/scripts
# These limit a node's memory (cli/supervisor/nodes.ts says why).
ENV NODE_OPTIONS=--max-semi-space-size=16 MALLOC_ARENA_MAX=1
WORKDIR /app
COPY --from=packages /app/node_modules node_modules
COPY --from=build /app/dist .
ENV NODE_COMPILE_CACHE=/app/.compile-cache
# A new volume for the language model gets the owner of its folder.
RUN install -d -o node .compile-cache .data .data/model
USER node
# Compiled once, here, by the user who runs it (the cache is one for each), so that a node starts sooner.
RUN ["node", "--disable-warning=ExperimentalWarning", "deploy/warm.mjs"]
EXPOSE 3000
HEALTHCHECK --interval=10s --timeout=3s --start-period=30s CMD ["node", "deploy/node.mjs", "--health"]
# SIGTERM stops in order within 15 s.
CMD ["node", "--disable-warning=ExperimentalWarning", "deploy/node.mjs"]
