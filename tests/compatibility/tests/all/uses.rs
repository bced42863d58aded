//! Macros that turn a list of declarations into code that uses each of them as a program would. The compiler
//! checks that code; nothing runs it.

/// Stands for any value of a type.
pub fn any<T>() -> T {
    unreachable!("this code is only compiled")
}

/// Stands for `.await`, without the time that it takes to compile an async function.
pub fn output<F: Future>(_: F) -> F::Output {
    any()
}

/// `NAME: Type;` reads a constant.
macro_rules! constants {
    ($($($name:ident)::+: $type:ty;)*) => {
        const _: fn() = || { $(let _: $type = $($name)::+;)* };
    };
}

/// `Alias = Type;` requires both to be the same type.
macro_rules! aliases {
    ($($alias:ty = $type:ty;)*) => {
        $(const _: std::marker::PhantomData<*mut $alias> = std::marker::PhantomData::<*mut $type>;)*
    };
}

/// `Struct { field: Type }` constructs a struct, so a new field is a break.
macro_rules! constructs {
    ($($struct:ty { $($field:tt: $type:ty),* })*) => {
        const _: fn() = || {$({
            type This = $struct;
            let _ = This { $($field: $crate::uses::any::<$type>()),* };
        })*};
    };
}

/// `Enum { Unit, Tuple(Type), Struct { field: Type } }` constructs each variant, so a new field is a break,
/// but a new variant is not.
macro_rules! constructs_variants {
    ($($enum:ty {
        $($variant:ident $(($($item:ty),*))? $({ $($field:ident: $type:ty),* })?),* $(,)?
    })*) => {
        const _: fn() = || {$({
            type This = $enum;
            $(let _: This = This::$variant
                $(($($crate::uses::any::<$item>()),*))?
                $({ $($field: $crate::uses::any::<$type>()),* })?;)*
        })*};
    };
}

/// `Struct { field: Type }` uses the fields of a struct that programs only receive. It may gain fields.
macro_rules! reads {
    ($($struct:ty { $($field:tt: $type:ty),* })*) => {
        const _: fn() = || { $($($crate::uses::any::<&mut $struct>().$field = $crate::uses::any::<$type>();)*)* };
    };
}

/// Like `constructs_variants`, for an enum that programs only receive. Its variants may gain named fields.
macro_rules! matches_variants {
    ($($enum:ty {
        $($variant:ident $(($($item:ty),*))? $({ $($field:ident: $type:ty),* })?),* $(,)?
    })*) => {
        #[allow(irrefutable_let_patterns)]
        const _: fn() = || {$({
            type This = $enum;
            $(
                if let This::$variant $(($(ignored!($item)),*))? $({ $($field,)* .. })? =
                    $crate::uses::any::<&mut This>()
                {
                    $($(*$field = $crate::uses::any::<$type>();)*)?
                }
                $(let _ = This::$variant($($crate::uses::any::<$item>()),*);)?
            )*
        })*};
    };
}

/// The pattern for one item of a tuple variant.
macro_rules! ignored {
    ($item:ty) => {
        _
    };
}

/// `[Trait + Other] Type, Another;` requires each type to implement the traits.
macro_rules! implements {
    ($([$($bounds:tt)*] $($type:ty),*;)*) => {
        const _: fn() = || {$({
            fn check<T: $($bounds)*>() {}
            $(check::<$type>();)*
        })*};
    };
}

/// `Source => Target;` converts with `From`.
macro_rules! converts {
    ($($source:ty => $target:ty;)*) => {
        const _: fn() = || { $(let _: $target = $crate::uses::any::<$source>().into();)* };
    };
}

/// `[T: Bound] function(Argument, T).await -> Output;` calls a function. Generics, `.await` and the output are
/// optional. The first argument of a method is its receiver.
macro_rules! calls {
    ($(
        $([$($generics:tt)*])? $($name:ident)::+ $(::<$($parameter:ty),*>)? ($($argument:ty),*)
        $(.$await:ident)? $(-> $output:ty)?;
    )*) => {$(
        const _: () = {
            fn call_as_released $(<$($generics)*>)? () {
                let _value = $($name)::+ $(::<$($parameter),*>)? ($($crate::uses::any::<$argument>()),*);
                $(let (_value, _) = ($crate::uses::output(_value), stringify!($await));)?
                $(let _: $output = _value;)?
            }
        };
    )*};
}

/// The entry points of a contract whose messages are in the module of the same name.
macro_rules! entry_points {
    ($($contract:ident)*) => {$(
        calls! {
            $contract::contract::instantiate(DepsMut, Env, MessageInfo, mars_types::$contract::InstantiateMsg)
                -> Result<Response, _>;
            $contract::contract::execute(DepsMut, Env, MessageInfo, mars_types::$contract::ExecuteMsg)
                -> Result<Response, _>;
            $contract::contract::query(Deps, Env, mars_types::$contract::QueryMsg) -> Result<Binary, _>;
            $contract::contract::migrate(DepsMut, Env, mars_types::$contract::MigrateMsg)
                -> Result<Response, _>;
        }
    )*};
}
