import type { GuestResource } from '../../api/resources';
import type { Page } from '../../frame/page';
import { isVm, privilegeOn } from '../guest/guest';

export const guest: Page<{ guest: GuestResource }>[] = [
  {
    id: 'screen',
    title: 'Screen',
    applies: (props) => isVm(props) && !props.guest.template,
    needs: ({ guest }) => privilegeOn(guest, 'VM.Console'),
    load: () => import('./Screen'),
  },
];
