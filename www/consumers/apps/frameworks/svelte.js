import { mount as mountComponent } from 'svelte';
import Figure from './Figure.svelte';

export const mount = (target) => mountComponent(Figure, { target });
