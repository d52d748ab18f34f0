import "./build/build-portal.ts";
