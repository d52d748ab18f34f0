# Caddy in front of the gateway, with a certificate that it gets and renews itself. In .env:
#   COMPOSE_FILE=docker-compose.yml:deploy/compose/tls.yml
# Paths begin at the folder of docker-compose.yml.

services:
  caddy:
    image: caddy:2.11
    restart: unless-stopped
    logging:
      driver: json-file
      options: { max-size: 20m, max-file: "5" }
    environment:
      PUBLIC_URL: ${PUBLIC_URL:?set it in .env, such as https://residents.example.com}
    # With a slash at its end, the site would consist of its start page only.
    command:
      - sh
      - -c
      - export SITE="$${PUBLIC_URL%/}" && exec caddy run --config /etc/caddy/Caddyfile
    ports: ["80:80", "443:443", "443:443/udp"]
    volumes:
      - ./deploy/compose/Caddyfile:/etc/caddy/Caddyfile:ro
      - certificates:/data

  gateway:
    environment:
      TRUST_PROXY: "true"
    # Whoever gets past the proxy could claim any address.
    ports: !reset []

volumes:
  certificates:
