import { evaluate } from '@mdx-js/mdx';
import remarkRaft from 'raft-playground/remark';
import * as runtime from 'react/jsx-runtime';

// Prints the props that MDX gives React for the figure of a block.
const { default: Post } = await evaluate(process.argv[2], { ...runtime, remarkPlugins: [remarkRaft] });
const { children: _, ...props } = Post({}).props;
console.log(JSON.stringify(props));
