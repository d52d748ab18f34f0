<!-- Draws a Mermaid diagram in the browser. Its source is shown until then. -->
<script setup>
import { useData } from "vitepress";
import { onMounted, ref, useId, watch } from "vue";

const props = defineProps({ source: String });
const text = decodeURIComponent(props.source);
const id = useId();
const { isDark } = useData();
const svg = ref("");

async function draw() {
  const { default: mermaid } = await import("mermaid");
  const theme = isDark.value ? "dark" : "default";
  mermaid.initialize({ startOnLoad: false, theme });
  svg.value = (await mermaid.render(`diagram-${id}-${theme}`, text)).svg;
}

onMounted(() => watch(isDark, draw, { immediate: true }));
</script>

<template>
  <div v-if="svg" class="diagram" v-html="svg" />
  <pre v-else class="diagram">{{ text }}</pre>
</template>

<style>
.diagram {
  margin: 16px 0;
  overflow-x: auto;
}

/* Mermaid measures its labels without the page's styles, so they must not apply. */
.vp-doc .diagram p {
  margin: 0;
  line-height: inherit;
}
</style>
