/** A console panel that calls the plugin's own route, and shows a part of the cluster's state. */

function create(tag, properties, ...children) {
  const element = Object.assign(document.createElement(tag), properties);
  element.append(...children);
  return element;
}

export default function mount(element, context) {
  const name = create('input', { value: 'World' });
  const greeting = create('output');
  const form = create('form', { className: 'buttons' }, create('label', {}, 'Name ', name), create('button', {}, 'Greet'), greeting);
  const nodes = create('p');
  element.append(form, nodes);

  form.addEventListener('submit', async (event) => {
    event.preventDefault();
    try {
      greeting.textContent = await context.request('GET', 'hello', { name: name.value });
    } catch (error) {
      greeting.textContent = error.errors.name ?? error.message;
    }
  });

  const refresh = async () => {
    const all = await context.request('GET', 'nodes');
    nodes.textContent = `${all.filter(({ status }) => status === 'online').length} of ${all.length} nodes are online.`;
  };
  context.onChange(refresh);

  return () => form.remove();
}
