//! Shares the state of a puzzle or a challenge between its views, its frame and the runs that it waits for.

use crate::hooks::finish_now_or_later;
use crate::services::AppServices;
use std::cell::RefCell;
use std::ops::Deref;
use std::rc::Rc;
use yew::Callback;

/// It shows the state at one time, so a component that gets it renders again only after a change.
#[derive(Clone)]
pub struct GameHandle<T> {
    shown: Rc<T>,
    shared: Rc<SharedGame<T>>,
}

struct SharedGame<T> {
    latest: RefCell<Rc<T>>,
    services: AppServices,
    on_change: Callback<()>,
}

impl<T> PartialEq for GameHandle<T> {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.shown, &other.shown)
    }
}

impl<T> Deref for GameHandle<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.shown
    }
}

impl<T: Clone + 'static> GameHandle<T> {
    pub fn new(state: T, services: AppServices, on_change: Callback<()>) -> Self {
        let shown = Rc::new(state);
        Self {
            shared: Rc::new(SharedGame { latest: RefCell::new(Rc::clone(&shown)), services, on_change }),
            shown,
        }
    }

    pub fn latest(&self) -> Self {
        Self { shown: self.shared.latest.borrow().clone(), shared: Rc::clone(&self.shared) }
    }

    pub fn services(&self) -> AppServices {
        self.shared.services.clone()
    }

    pub fn change(&self, change: impl FnOnce(&mut T)) {
        let mut state = T::clone(&self.latest());
        change(&mut state);
        self.shared.latest.replace(Rc::new(state));
        self.shared.on_change.emit(());
    }

    /// Changes the state when the result has arrived. A recorded one arrives at once.
    pub fn change_after<R>(
        &self,
        result: impl Future<Output = R> + 'static,
        change: impl FnOnce(&mut T, R) + 'static,
    ) {
        let game = self.clone();
        let wait = async move {
            let result = result.await;
            game.change(|state| change(state, result));
        };
        finish_now_or_later(Box::pin(wait), Callback::noop());
    }

    /// The handler gets the latest state.
    pub fn callback<E: 'static>(&self, handle: impl Fn(&Self, E) + 'static) -> Callback<E> {
        let game = self.clone();
        Callback::from(move |input| handle(&game.latest(), input))
    }
}
