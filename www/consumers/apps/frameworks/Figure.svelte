<script>
// biome-ignore lint/correctness/noUnusedVariables: the markup uses it
let props = $state(globalThis.firstProps);
globalThis.setProps = (next) => {
  props = next;
};
</script>

<raft-playground source={props.source} show={props.show} lang={props.lang} highlight={props.highlight} autoplay={props.autoplay} rest={props.rest}></raft-playground>
